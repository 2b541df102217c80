# The faults of applications; `at` refers to application-plan.yaml. FaultCatalog describes the format.
- defines: chaos service release
  family: app-errors
  on: service
  at: web
  mapped: requests
  description: a release fails ${what}
  headline: A release of ${place} fails ${what}
  stopsWork: true
  command: chaos service release --service ${service} --version ${version} --fail ${share}
  settles: true
  hurtsUsers: true
  choice: status
  variants: [{ status: 500, class: 5 }]
  sizes:
    - { name: app-few-errors, what: 3% of the requests, share: 3% }
    - { name: app-errors, what: 20% of the requests, share: 20% }
    - { name: app-outage, what: all requests and jobs, share: 100%, always: true }
  aims: &errors
    - { signal: &requests request_duration|ingress_duration|ingress_server_responses, part: count, selects: { status: "${status}" }, rejects: { status: 200 } }
    - { signal: *requests, part: count, selects: { status: 200 }, rejects: { status: "${status}" }, when: falls }
    - { metric: envoy_http_downstream_rq_xx, selects: { envoy_response_code_class: "${class}" }, rejects: { envoy_response_code_class: 2 } }
  incident:
    on: service
    story: A release of ${service} failed ${share} of its requests.
    check: &history |
      kubectl logs ${object} --tail 5
      kubectl rollout history ${object}
    composeCheck: &composeHistory |
      docker compose logs --tail 5 ${containers}
      kubectl rollout history ${object}
    repair: &undo kubectl rollout undo ${object}
  drill: [bad-release, mixed-versions]
  cause: [bad-release]
  phrases: []

- name: app-endpoint-errors
  on: endpoint
  mapped: true
  description: a release fails all requests for ${endpoint}
  headline: A release of ${place} fails all requests for ${endpoint}
  command: chaos service release --service ${service} --version ${version} --fail 100% --endpoint '${endpoint}'
  settles: true
  hurtsUsers: true
  aims: [{ signal: request_duration, part: count, selects: { status: 500 }, rejects: { status: 200 }, fallback: true }]
  incident:
    added: true
    on: endpoint
    story: A release of ${service} failed all requests for ${endpoint}. Its other endpoints were healthy.
    check: *history
    composeCheck: *composeHistory
    repair: *undo

# The series of a first error starts at 1, so rate() and increase() miss it unless it was exported as 0.
- defines: chaos service fail-once
  name: app-one-error
  on: service
  at: web
  needs: requests
  description: a single request fails, the first since the instance started
  command: chaos service fail-once --service ${service}
  once: true
  aims: [{ signal: *requests, part: count, selects: { status: 500 }, rejects: { status: 200 }, when: rises, as: nonzero }]
  drill: [failing-service]
  phrases: []

# With the two instances of the built-in plan, this would lie between app-errors and app-outage.
- name: app-instance-errors
  on: service
  needs: requests second
  description: one instance fails all requests, and passes its health checks
  command: chaos service release --service ${service} --version ${version} --fail 100% --canary 1
  settles: true
  hurtsUsers: true
  aims: [{ signal: *requests, part: count, selects: { status: 500 }, rejects: { status: 200 }, when: rises, as: share }]
- family: app-status-${status}
  on: service
  at: web
  description: a release answers ${what} requests with ${status}
  stopsWork: true
  command: chaos service release --service ${service} --version ${version} --fail ${share} --status ${status}
  settles: true
  hurtsUsers: true
  choice: status
  variants:
    [
      { status: 503 }, { status: 502 }, { status: 504 }, { status: 501 }, { status: 404, class: 4 }, { status: 400 },
      { status: 401 }, { status: 403 }, { status: 429 }, { status: 405 }, { status: 408 }, { status: 409 },
      { status: 406 }, { status: 413 }, { status: 422 }, { status: 423 },
    ]
  sizes:
    - { name: "app-some-${status}", what: 20% of the, share: 20% }
    - { name: "app-all-${status}", what: all, share: 100% }
  aims: *errors
- family: app-latency
  on: service
  at: web
  mapped: requests
  description: a release takes ${time} for each request
  headline: Answers from ${place} take ${time}
  command: chaos service release --service ${service} --version ${version} --slow ${factor}${waiting}
  settles: true
  hurtsUsers: true
  sizes:
    - { name: app-slow, time: 600ms, factor: "${600/work}", times: 30 }
    - { name: app-very-slow, time: 3s, factor: "${3000/work}", times: 150 }
    - { name: app-stalled, time: 35s, factor: "${35000/work}", times: 1750 }
  aims:
    - { signal: request_duration|ingress_duration, part: duration, selects: { status: 200 } }
    - { signal: ingress_in_flight|request_in_flight }
    - { metric: envoy_http_downstream_rq_time_(bucket|sum) }
  incident:
    on: service
    command: chaos service release --service ${service} --version ${version} --slow ${times}
    story: A release of ${service} took many times as long for each request.
    check: *history
    composeCheck: *composeHistory
    repair: *undo
- family: app-path
  on: prober
  at: prober
  description: the path to the site adds ${time} to each probe
  command: chaos network delay --latency ${latency} --nodes ${first}
  settles: true
  sizes:
    - { name: app-path-slow, time: 1.5s, latency: 750ms }
    - { name: app-path-very-slow, time: 4s, latency: 2s }
  aims: [{ signal: probe_duration }]
- name: app-workers-exhausted
  on: service
  at: web
  description: a release takes 200s, and requests wait for a worker
  command: chaos service release --service ${service} --version ${version} --slow ${200000/work}${waiting}
  hurtsUsers: true
  aims: [{ signal: worker_busy|request_queued|request_in_flight }]

- name: app-event-loop-blocked
  on: service
  mapped: requests
  description: a release blocks the event loop for 2s in every 2.5s
  command: chaos service release --service ${service} --version ${version} --block 2s --block-every 2500ms
  settles: true
  hurtsUsers: true
  aims: [{ signal: event_loop_lag }]

- defines: chaos service fill
  name: app-heap-high
  on: service
  risk: the process fails once its heap is full
  description: live data takes 97% of the heap
  command: chaos service fill --service ${service} --to 97%
  settles: true
  aims: [{ signal: heap_used, when: rises }]
  drill: [failing-service]
  phrases: []

- name: app-heap-leak
  on: service
  mapped: requests
  description: a release leaks memory, and fills the heap in 3m
  command: chaos service release --service ${service} --version ${version} --exhaust-heap 3m
  hurtsUsers: true
  buildUp: 3m
  aims: [{ signal: heap_used, fallback: true }]

- family: app-traffic
  on: system
  at: system
  description: traffic rises to ${factor} times its usual rate
  command: chaos workload --factor ${factor}
  settles: true
  sizes:
    - { name: app-traffic-high, factor: 3 }
    - { name: app-traffic-surge, factor: 10 }
  aims: [{ signal: &traffic request_duration|ingress_duration|ingress_server_responses|call_duration|query_duration|cache_lookups|queue_published, part: count, when: rises, fallback: true }]

- defines: chaos service dns
  name: app-traffic-stopped
  on: site lookup connection
  at: gateway
  mapped: true
  description: its name no longer resolves
  headline: The name of ${place} no longer resolves
  command: chaos service dns --name ${host}
  settles: true
  hurtsUsers: true
  blindSpotOf: app-errors
  buildUp: 1m
  aims:
    - { signal: *traffic, part: count, when: falls, fallback: true }
    - { signal: probe_success|probe_status }
  incident:
    - on: lookup
      story: The name ${service} no longer resolved, so its callers could not connect. Its servers were healthy.
      check: kubectl logs ${caller} --tail 5
      composeCheck: docker compose logs --tail 5 ${callerContainers}
      repair: escalate network --service ${service} --evidence 'lookups of ${service} fail'
    - added: true
      on: site
      story: The name ${host} no longer resolved, so no request reached ${service}. All servers were healthy.
      check: host ${host} || true
      composeCheck: docker compose exec ${container} host ${host} || true
      repair: escalate network --service ${service} --evidence 'lookups of ${host} fail'
  drill: [dns]
  phrases: []

- family: app-instances
  on: service cache queue
  at: web
  mapped: requests
  description: ${what} down
  stopsWork: true
  command: chaos node crash --nodes ${down}
  settles: true
  sizes:
    - { name: app-backend-down, what: one instance is, headline: "One instance of ${place} is down", down: "${first}", needs: second }
    - { name: app-backends-down, what: all instances are, headline: "All instances of ${place} are down", down: "${nodes}", hurtsUsers: true, totalLoss: true }
  aims:
    - { signal: ingress_servers?_(up|check_failures|connection_errors)|ingress_retries }
    - { metric: up, job: service }
  incident:
    added: true
    on: service cache queue
    story: &powerLost All machines of ${service} lost their power.
    check: &down promql 'up == 0'
    composeCheck: docker compose ps -a
    repair: &powerOn escalate datacenter --node ${nodes} --evidence 'ssh and ping get no answer'
- name: app-restart-loop
  on: service
  at: web
  mapped: requests
  description: one instance is down for 20s every 2m
  headline: One instance of ${place} is down for 20s every 2m
  command: chaos node crash --kind kill --nodes ${first} --duration 20s
  settles: true
  every: 2m
  aims: [{ metric: up|process_.*, job: service, when: changes }]
- name: app-site-down
  on: site
  at: gateway
  mapped: true
  totalLoss: true
  description: all instances of the ingress are down
  headline: All instances of ${place} are down
  command: chaos node crash --nodes ${nodes}
  settles: true
  hurtsUsers: true
  aims: [{ signal: probe_success|probe_status|probe_tls }]
  incident:
    added: true
    on: site
    story: *powerLost
    check: *down
    composeCheck: docker compose ps -a
    repair: *powerOn
- family: app-certificate
  on: tls
  at: gateway
  risk: users cannot connect once it expires
  description: the certificate of the ingress expires in ${what}
  command: chaos service certificate --service ${service} --expires-in ${time}
  settles: true
  sizes:
    - { name: app-certificate-aging, what: 20 days, time: 20d }
    - { name: app-certificate-due, what: 8 days, time: 8d }
    - { name: app-certificate-expiring, what: 2 days, time: 2d }
    - { name: app-certificate-last-day, what: 12 hours, time: 12h }
  aims: [{ signal: .*_certificate_expiry }]

- defines: chaos service certificate
  name: app-certificate-expired
  on: tls
  at: gateway
  mapped: true
  description: the certificate of the ingress has expired
  headline: The certificate of ${place} has expired
  command: chaos service certificate --service ${service} --expires-in 0s
  settles: true
  hurtsUsers: true
  aims: [{ signal: ingress_certificate_expiry|probe_tls }]
  incident:
    on: tls
    story: The certificate of ${service} had expired, so clients refused to connect.
    check: certbot certificates
    repair: certbot renew
  drill: [certificate]
  phrases: []

- defines: chaos service fail
  family: app-dependency-errors
  on: external callee
  at: orders
  mapped: external
  description: a dependency fails ${what} calls
  headline: The dependency ${place} fails ${what} calls
  stopsWork: true
  command: chaos service fail --service ${service} --share ${share}
  settles: true
  hurtsUsers: true
  choice: call-status
  variants: [{ status: 500, class: 5 }]
  sizes:
    - { name: app-dependency-errors, what: 20% of the, share: 20% }
    - { name: app-dependency-down, what: all, share: 100%, totalLoss: true }
  aims: &callErrors
    - { signal: call_duration, part: count, selects: { status: "${status}", error: "" }, rejects: &ok { status: 200, error: "" } }
    - { signal: call_duration, part: count, selects: *ok, rejects: { status: "${status}", error: "" }, when: falls }
    - { metric: envoy_cluster_upstream_rq, selects: { envoy_response_code: "${status}" }, rejects: { envoy_response_code: 200 } }
    - { metric: envoy_cluster_upstream_rq_xx, selects: { envoy_response_code_class: "${class}" }, rejects: { envoy_response_code_class: 2 } }
  incident:
    on: external
    story: The provider of ${service} failed ${share} of the calls. Nothing had changed on your side.
    check: &callerLog kubectl logs ${caller} --tail 5
    composeCheck: docker compose logs --tail 5 ${callerContainers}
    repair: escalate vendor --service ${service} --evidence 'calls fail with status 500'
  drill: [failing-service, retry-storm]
  phrases: []

- name: app-dependency-${status}
  on: external callee
  at: orders
  description: a dependency answers all calls with ${status}
  headline: The dependency ${place} answers all calls with ${status}
  stopsWork: true
  command: chaos service fail --service ${service} --status ${status}
  settles: true
  hurtsUsers: true
  choice: call-status
  variants:
    [
      { status: 503 }, { status: 502 }, { status: 504 }, { status: 404, class: 4 },
      { status: 400 }, { status: 401 }, { status: 403 }, { status: 429 },
    ]
  aims: *callErrors

- defines: chaos service slow
  name: app-dependency-slow
  on: external callee
  at: orders
  description: a dependency takes 1.5s to answer
  headline: The dependency ${place} takes 1.5s to answer
  command: chaos service slow --service ${service} --factor ${1500/work}${waiting}
  settles: true
  hurtsUsers: true
  aims:
    - { signal: call_duration, part: duration, selects: *ok }
    - { metric: envoy_cluster_upstream_rq_time_(bucket|sum) }
  incident:
    added: true
    on: external
    story: The provider of ${service} took 1.5s for each call. Nothing had changed on your side.
    check: *callerLog
    composeCheck: docker compose logs --tail 5 ${callerContainers}
    repair: escalate vendor --service ${service} --evidence 'calls are slow or time out'
  drill: [slow-service, retry-storm, overload]
  phrases: []

- name: app-dependency-timeouts
  on: external callee
  at: orders
  mapped: external
  description: a dependency takes 30s to answer
  headline: The dependency ${place} takes 30s to answer
  stopsWork: true
  command: chaos service slow --service ${service} --factor ${30000/work}${waiting}
  settles: true
  hurtsUsers: true
  aims:
    - { signal: call_duration, part: duration }
    - { metric: envoy_cluster_upstream_rq_(per_try_)?timeout }
    - { signal: call_duration, selects: { status: "", error: timeout }, rejects: *ok }
  incident:
    added: true
    on: external
    story: The provider of ${service} took 30s for each call. Nothing had changed on your side.
    check: *callerLog
    composeCheck: docker compose logs --tail 5 ${callerContainers}
    repair: escalate vendor --service ${service} --evidence 'calls are slow or time out'
- name: app-dependency-unreachable
  on: external callee
  at: orders
  description: a dependency refuses connections
  headline: The dependency ${place} refuses connections
  stopsWork: true
  command: chaos node crash --kind kill --nodes ${nodes}
  settles: true
  hurtsUsers: true
  choice: call-status
  aims:
    - { signal: call_duration, selects: { status: "", error: connection }, rejects: *ok }
    - { signal: dependency_up, selects: { peer: "${place}" } }
    - { metric: envoy_cluster_upstream_cx_(connect_fail|destroy.*) }

- defines: chaos service rate-limit
  name: app-rate-limited
  mapped: true
  description: an external service lowers its rate limit, and answers 429
  headline: The external service ${place} lowers its rate limit, and answers 429
  command: chaos service rate-limit --service payments --to ${0.15*rate}/s
  settles: true
  hurtsUsers: true
  aims: []
  incident:
    on: external
    command: chaos service rate-limit --service ${service} --to 0.2/s
    story: The provider of ${service} lowered its rate limit, and rejected most calls with 429.
    check: *callerLog
    composeCheck: docker compose logs --tail 5 ${callerContainers}
    repair: escalate vendor --service ${service} --evidence 'calls fail with status 429'
  drill: [rate-limit, failing-service]
  classes:
    - label: rate-limit
      order: 186
      description: an external service rejects calls over its limit
      aliases: [throttled]
      alerts: [DependencyRateLimiting]
      hint: search the logs of the callers for status 429 (kubectl logs)
      repairAs: slow-service
  phrases: []

- defines: chaos service configure
  name: app-short-timeout
  on: call
  at: web:orders
  description: a setting limits the calls to ${dependency} to 1ms
  stopsWork: true
  command: chaos service configure --service ${service} --set ${prefix}_TIMEOUT=1ms
  settles: true
  hurtsUsers: true
  aims: []
  incident:
    on: call
    story: A rollout of ${service} set ${prefix}_TIMEOUT to 1ms, so its calls to ${dependency} timed out.
    check: &variables |
      kubectl logs ${object} --tail 5
      kubectl set env ${object} --list
    composeCheck: &composeVariables |
      docker compose logs --tail 5 ${containers}
      docker compose exec ${container} env
    repair: *undo
  drill: [bad-setting]
  phrases: []

- name: app-wrong-address
  on: call
  at: web:orders
  mapped: true
  description: a setting has the wrong address for ${dependency}
  stopsWork: true
  command: chaos service configure --service ${service} --set ${addressVariable}=${oldAddress} --wrong address --dependency ${dependency}
  settles: true
  hurtsUsers: true
  aims: []
  incident:
    on: call
    story: A rollout of ${service} set ${addressVariable} to an address at which nothing listens. ${dependency} was healthy.
    check: *variables
    composeCheck: *composeVariables
    repair: *undo

- name: app-pool-leak
  on: pool
  at: web
  mapped: true
  description: a release leaks the connections of its pools
  stopsWork: true
  command: chaos service release --service ${service} --version ${version} --leak-connections 20%
  hurtsUsers: true
  buildUp: 2m
  aims: [{ signal: pool_(active|idle|pending|timeouts|wait_duration) }]
  incident:
    on: pool
    story: A release of ${service} did not return its connections to the pool, until none was left.
    check: *history
    composeCheck: *composeHistory
    repair: *undo
- name: app-database-slow
  on: database
  at: mysql
  description: the database answers after 1s
  headline: The database ${place} answers after 1s
  command: chaos network delay --latency 500ms --nodes ${nodes}
  settles: true
  hurtsUsers: true
  aims: [{ signal: query_duration|pool_use_duration, part: duration }]
- name: app-database-down
  on: database
  at: mysql
  description: the database is down
  headline: The database ${place} is down
  stopsWork: true
  command: chaos node crash --nodes ${nodes}
  settles: true
  hurtsUsers: true
  aims:
    - { signal: query_duration, selects: { error: timeout }, rejects: { error: "" } }
    - { signal: query_duration, selects: { error: connection }, rejects: { error: "" } }
    - { signal: dependency_up, selects: { peer: "${place}" } }
- name: app-database-refusing
  on: database
  at: mysql
  mapped: true
  totalLoss: true
  description: the database refuses connections
  headline: The database ${place} refuses connections
  stopsWork: true
  command: chaos node crash --kind kill --nodes ${nodes}
  settles: true
  hurtsUsers: true
  runtime: spring-boot
  buildUp: 1m
  aims:
    - { signal: pool_(pending|timeouts) }
    - { signal: pool_(active|idle), when: falls }
    - { signal: request_duration, part: count, selects: { route: &health /actuator/health, status: 503 }, rejects: &users { route: / } }
    - { signal: request_duration, part: count, selects: { route: *health, status: 200 }, rejects: *users, when: falls }
    - { signal: request_duration, part: duration, selects: { route: *health }, rejects: *users }
  incident:
    added: true
    on: database
    story: The server of ${service} was killed on ${nodes}. The machines and their data were intact.
    check: *callerLog
    composeCheck: docker compose logs --tail 5 ${callerContainers}
    repair: for node in ${hosts}; do ssh $node sudo systemctl start --no-block ${unit}; done
    composeRepair: docker compose start ${containers}
- name: app-database-frozen
  on: database
  mapped: true
  description: the database accepts connections, but does not answer
  headline: The database ${place} accepts connections, but does not answer
  stopsWork: true
  command: chaos node pause --nodes ${nodes}
  settles: true
  hurtsUsers: true
  aims: [{ signal: pool_(active|pending|timeouts)|worker_busy|request_in_flight }]
  incident:
    added: true
    on: database
    story: The server of ${service} was frozen on ${nodes}. Its unit was active, but ps showed the state T.
    check: ssh ${first} ps -eo pid,stat,cmd
    composeCheck: docker compose exec ${container} ps -eo pid,stat,cmd
    repair: for node in ${hosts}; do ssh $node sudo kill -CONT $(ssh $node ps aux | awk '$8 ~ /^T/ && $11 !~ /exporter/ {print $2}' | head -1); done
    composeRepair: docker compose kill -s CONT ${containers}
- name: app-server-frozen
  on: cache queue
  needs: freezable
  mapped: true
  description: the server accepts connections, but does not answer
  stopsWork: true
  command: chaos node pause --nodes ${nodes}
  settles: true
  hurtsUsers: true
  aims: []
- name: app-server-full
  on: cache queue
  mapped: noEviction
  description: the server has reached its memory limit
  command: chaos service fill --service ${service}
  settles: true
  aims: [{ signal: cache_memory_used }]

- defines: chaos service flush
  name: app-cache-cold
  on: cache
  at: pages
  mapped: true
  description: the cache is flushed every 2m
  headline: The cache ${place} is flushed every 2m
  command: chaos service flush --service ${service}
  settles: true
  every: 2m
  aims:
    - { signal: cache_entries, when: falls }
    - { signal: cache_lookups, selects: { result: miss }, rejects: { result: hit } }
    - { signal: cache_lookups, selects: { result: hit }, rejects: { result: miss }, when: falls }
  drill: [cold-cache, overload]
  classes:
    - label: cold-cache
      order: 184
      description: cache misses overload the origin
      aliases: [stampede]
      alerts: [CacheHitRatioDropped]
      hint: compare the hit ratio of the cache with its earlier level
      repair: >-
        add replicas to the service behind the cache until it has filled (kubectl scale deployment/NAME --replicas 6), as runbook
        cache-stampede shows
  phrases: []

- name: app-consumer-down
  on: consumer
  at: mailer
  mapped: true
  totalLoss: true
  risk: messages are not processed
  description: all consumers of the queue are down
  stopsWork: true
  command: chaos node crash --nodes ${nodes}
  settles: true
  aims:
    - &depth { signal: queue_depth, when: rises, growsPerRequest: 0.25 }
    - &age { signal: queue_oldest_age, when: rises, growsPerSecond: 1 }
    - { signal: queue_consumers|queue_acknowledged, when: falls }
- name: app-consumer-stuck
  on: consumer
  risk: messages are not processed
  description: the consumer takes a minute for each message
  stopsWork: true
  command: chaos service slow --service ${service} --factor ${60000/work}${waiting}
  aims: [*depth, *age]
- name: app-consumer-slow
  on: consumer
  at: mailer
  risk: messages are delayed
  description: the consumer takes 10s for each message
  command: chaos service release --service ${service} --version ${version} --slow ${10000/work}${waiting}
  aims:
    - { signal: message_duration, part: duration }
    - { signal: message_duration, part: count, when: falls, fallback: true }
- family: app-messages
  on: consumer
  at: mailer
  mapped: true
  risk: messages are not processed
  description: the consumer fails ${what} deliveries
  stopsWork: true
  command: chaos service release --service ${service} --version ${version} --fail ${share}
  sizes:
    # A rare message fails many times in a row, which a short run does not show.
    - { name: app-messages-failing, what: 30% of the, share: 30% }
    - { name: app-messages-rejected, what: all, share: 100%, settles: true }
  aims:
    - { signal: message_duration, part: count, selects: { result: failure }, rejects: { result: success } }
    - { signal: queue_redelivered|queue_dead_letters }
- name: app-queue-blocked
  on: queue
  mapped: true
  risk: messages are not processed
  description: every minute, a message arrives that no consumer can process
  stopsWork: true
  command: chaos service poison --service ${service}
  every: 1m
  aims: [*depth, *age, { signal: queue_dead_lettered|queue_redelivered }]

- defines: chaos service poison
  name: app-poison-messages
  on: queue
  at: emails
  risk: messages are not processed
  description: every 5m, a message that no consumer can process blocks the queue
  stopsWork: true
  command: chaos service poison --service ${service}
  every: 5m
  buildUp: 6m
  aims: [{ signal: queue_dead_lettered }]
  drill: [poison-message]
  classes:
    - label: poison-message
      order: 185
      description: a message that always fails blocks a queue
      aliases: [poison, blocked-queue]
      alerts: [QueueMessagesOld]
      hint: compare the depth of the partitions, and read the log of the consumer
      repair: >-
        find the blocked partition (queuectl list {service}), and skip its first message
        (queuectl skip {service} --partition NUMBER)
  phrases: []

- name: app-job-failing
  on: job
  at: web
  mapped: true
  risk: the job does no work
  description: every run of the job ${job} fails
  stopsWork: true
  command: chaos service release --service ${service} --version ${version} --fail 100% --endpoint ${job}
  settles: true
  buildUp: 4m
  aims:
    - { signal: job_runs, selects: { result: failure }, rejects: { result: success } }
    - { signal: job_runs, selects: { result: success }, rejects: { result: failure }, when: falls }
    - { signal: job_last_success, growsPerSecond: 1 }
- name: app-job-failed-once
  on: job
  at: web
  risk: the job does no work
  description: a single run of the job ${job} fails
  stopsWork: true
  command: chaos service fail-once --service ${service} --endpoint ${job}
  once: true
  buildUp: 4m
  aims: [{ signal: job_runs, selects: { result: failure }, rejects: { result: success }, when: rises, as: nonzero }]
- name: app-job-hanging
  on: job
  at: web
  risk: the job does no work
  description: a run of the job ${job} never ends, so the next ones never start
  stopsWork: true
  command: chaos service release --service ${service} --version ${version} --slow 100000 --endpoint ${job}
  blindSpotOf: app-job-failing
  buildUp: 4m
  aims:
    - { signal: job_running }
    - { signal: job_runs, when: falls }
    - { signal: job_last_success, growsPerSecond: 1, fallback: true }
- name: app-job-slow
  on: job
  at: web
  risk: the job is late
  description: the job ${job} takes 10m
  command: chaos service release --service ${service} --version ${version} --slow ${600000/work} --endpoint ${job}
  buildUp: 12m
  aims: [{ signal: job_last_duration }]

- name: app-${what}-vanished
  on: system
  at: system
  risk: alerts lose their data
  description: service discovery loses all ${what}
  command: chaos scrape drop --job ${job}
  settles: true
  blindSpotOf: ${of}
  variants:
    - { what: instances, job: service, of: app-backends-down }
    - { what: probes, job: blackbox, of: "" }
  aims: [{ job: "${job}", when: absent }]
- name: app-metrics-missing
  on: system
  at: system
  risk: alerts lose their data
  description: the instances answer scrapes, but no longer export their metrics
  command: chaos scrape drop --job service --keep-targets
  settles: true
  aims: [{ metric: (?!up$).*, job: service, when: absent }]
