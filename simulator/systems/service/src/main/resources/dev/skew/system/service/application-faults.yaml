# The faults of the plan `application` of skew tune. FaultCatalog describes the format.
- family: app-errors
  description: a release fails ${what}
  command: chaos service release --service web --version v2.2.0 --fail ${share}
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
    repair: &undo kubectl rollout undo ${object}
- family: app-status-${status}
  description: a release answers ${what} requests with ${status}
  command: chaos service release --service web --version v2.2.0 --fail ${share} --status ${status}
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
  description: a release takes ${time} instead of 20ms
  command: chaos service release --service web --version v2.2.0 --slow ${factor}
  hurtsUsers: true
  sizes:
    - { name: app-slow, time: 600ms, factor: 30 }
    - { name: app-very-slow, time: 3s, factor: 150 }
    - { name: app-stalled, time: 35s, factor: 1750 }
  aims:
    - { signal: request_duration|ingress_duration, part: duration, selects: { status: 200 } }
    - { signal: ingress_in_flight|request_in_flight }
    - { metric: envoy_http_downstream_rq_time_(bucket|sum) }
  incident:
    on: service
    story: A release of ${service} took ${factor} times as long for each request.
    check: *history
    repair: *undo
- family: app-path
  description: the path to the site adds ${time} to each probe
  command: chaos network delay --latency ${latency} --nodes prober-0
  sizes:
    - { name: app-path-slow, time: 1.5s, latency: 750ms }
    - { name: app-path-very-slow, time: 4s, latency: 2s }
  aims: [{ signal: probe_duration }]
- name: app-workers-exhausted
  description: a release takes 200s, and requests wait for a worker
  command: chaos service release --service web --version v2.2.0 --slow 10000
  hurtsUsers: true
  aims: [{ signal: worker_busy|request_queued|request_in_flight }]

- family: app-traffic
  description: traffic rises to ${factor} times its usual rate
  command: chaos workload --factor ${factor}
  sizes:
    - { name: app-traffic-high, factor: 3 }
    - { name: app-traffic-surge, factor: 10 }
  aims: [{ signal: &traffic request_duration|ingress_duration|ingress_server_responses|call_duration|query_duration|cache_lookups|queue_published, part: count, when: rises, fallback: true }]
- name: app-traffic-stopped
  description: the name of the site no longer resolves, so no request arrives
  command: chaos service dns --name example.com
  hurtsUsers: true
  blindSpotOf: app-errors
  buildUp: 1m
  aims:
    - { signal: *traffic, part: count, when: falls, fallback: true }
    - { signal: probe_success|probe_status }
  incident:
    on: callee
    story: The name ${service} no longer resolved, so its callers could not connect. Its servers were healthy.
    check: kubectl logs ${caller} --tail 5
    repair: escalate network --service ${service} --evidence 'lookups of ${service} fail'

- family: app-instances
  description: ${what} behind the ingress ${verb} down
  command: chaos node crash --nodes ${nodes}
  sizes:
    - { name: app-backend-down, what: one of two instances, verb: is, nodes: web-0 }
    - { name: app-backends-down, what: all instances, verb: are, nodes: "web-0,web-1", hurtsUsers: true }
  aims:
    - { signal: ingress_servers?_(up|check_failures|connection_errors)|ingress_retries }
    - { metric: up, job: service }
- name: app-restart-loop
  description: one instance is down for 20s every 2m
  command: chaos node crash --kind kill --nodes web-0 --duration 20s
  every: 2m
  aims: [{ metric: up|process_.*, job: service, when: changes }]
- name: app-site-down
  description: all instances of the ingress are down
  command: chaos node crash --nodes gateway-0,gateway-1
  hurtsUsers: true
  aims: [{ signal: probe_success|probe_status|probe_tls }]
- family: app-certificate
  description: the certificate of the ingress expires in ${what}
  command: chaos service certificate --service gateway --expires-in ${time}
  sizes:
    - { name: app-certificate-aging, what: 20 days, time: 20d }
    - { name: app-certificate-due, what: 8 days, time: 8d }
    - { name: app-certificate-expiring, what: 2 days, time: 2d }
    - { name: app-certificate-last-day, what: 12 hours, time: 12h }
  aims: [{ signal: .*_certificate_expiry }]
- name: app-certificate-expired
  description: the certificate of the ingress has expired
  command: chaos service certificate --service gateway --expires-in 0s
  hurtsUsers: true
  aims: [{ signal: ingress_certificate_expiry|probe_tls }]
  incident:
    on: tls
    story: The certificate of ${service} had expired, so clients refused to connect.
    check: certbot certificates
    repair: certbot renew

- family: app-dependency-errors
  description: a service that web calls fails ${what} calls
  command: chaos service fail --service orders --share ${share}
  hurtsUsers: true
  choice: call-status
  variants: [{ status: 500, class: 5 }]
  sizes:
    - { name: app-dependency-errors, what: 20% of the, share: 20% }
    - { name: app-dependency-down, what: all, share: 100% }
  aims: &callErrors
    - { signal: call_duration, part: count, selects: { status: "${status}", error: "" }, rejects: &ok { status: 200, error: "" } }
    - { signal: call_duration, part: count, selects: *ok, rejects: { status: "${status}", error: "" }, when: falls }
    - { metric: envoy_cluster_upstream_rq, selects: { envoy_response_code: "${status}" }, rejects: { envoy_response_code: 200 } }
    - { metric: envoy_cluster_upstream_rq_xx, selects: { envoy_response_code_class: "${class}" }, rejects: { envoy_response_code_class: 2 } }
  incident:
    on: external
    story: The provider of ${service} failed ${share} of the calls. Nothing had changed on your side.
    check: &callerLog kubectl logs ${caller} --tail 5
    repair: escalate vendor --service ${service} --evidence 'calls fail with status 500'
- name: app-dependency-${status}
  description: a service that web calls answers all calls with ${status}
  command: chaos service fail --service orders --status ${status}
  hurtsUsers: true
  choice: call-status
  variants:
    [
      { status: 503 }, { status: 502 }, { status: 504 }, { status: 404, class: 4 },
      { status: 400 }, { status: 401 }, { status: 403 }, { status: 429 },
    ]
  aims: *callErrors
- name: app-dependency-slow
  description: a service that web calls takes 1.5s instead of 20ms
  command: chaos service slow --service orders --factor 75
  hurtsUsers: true
  aims:
    - { signal: call_duration, part: duration, selects: *ok }
    - { metric: envoy_cluster_upstream_rq_time_(bucket|sum) }
- name: app-dependency-timeouts
  description: the calls of web to a service time out after 15s
  command: chaos service slow --service orders --factor 1500
  hurtsUsers: true
  aims:
    - { signal: call_duration, part: duration }
    - { metric: envoy_cluster_upstream_rq_(per_try_)?timeout }
    - { signal: call_duration, selects: { status: "", error: timeout }, rejects: *ok }
- name: app-dependency-unreachable
  description: a service that web calls refuses connections
  command: chaos node crash --kind kill --nodes orders-0
  hurtsUsers: true
  choice: call-status
  aims:
    - { signal: call_duration, selects: { status: "", error: connection }, rejects: *ok }
    - { metric: envoy_cluster_upstream_cx_(connect_fail|destroy.*) }
- name: app-rate-limited
  description: an external service rejects half of the calls with 429
  command: chaos service rate-limit --service payments --to ${0.15*rate}/s
  hurtsUsers: true
  aims: []
  incident:
    on: external
    command: chaos service rate-limit --service ${service} --to 0.2/s
    story: The provider of ${service} lowered its rate limit, and rejected most calls with 429.
    check: *callerLog
    repair: escalate vendor --service ${service} --evidence 'calls fail with status 429'

- name: app-short-timeout
  description: a setting limits the calls of web to a service to 1ms
  command: chaos service configure --service web --set ORDERS_TIMEOUT=1ms
  hurtsUsers: true
  aims: []
  incident:
    on: call
    command: chaos service configure --service ${service} --set ${prefix}_TIMEOUT=1ms
    story: A rollout of ${service} set ${prefix}_TIMEOUT to 1ms, so its calls to ${dependency} timed out.
    check: &variables |
      kubectl logs ${object} --tail 5
      kubectl set env ${object} --list
    repair: *undo
- name: app-wrong-address
  description: a setting sends the calls of web to an address at which nothing listens
  command: chaos service configure --service web --set ORDERS_HOST=orders-old --wrong address --dependency orders
  hurtsUsers: true
  aims: []
  incident:
    on: call
    command: chaos service configure --service ${service} --set ${prefix}_HOST=${dependency}-old --wrong address --dependency ${dependency}
    story: A rollout of ${service} set ${prefix}_HOST to an address at which nothing listens. ${dependency} was healthy.
    check: *variables
    repair: *undo

- name: app-pool-leak
  description: a release leaks database connections
  command: chaos service release --service web --version v2.2.0 --leak-connections 20%
  hurtsUsers: true
  buildUp: 2m
  aims: [{ signal: pool_(active|idle|pending|timeouts|wait_duration) }]
  incident:
    on: pool
    story: A release of ${service} did not return its connections to the pool, until none was left.
    check: *history
    repair: *undo
- name: app-database-slow
  description: the database answers after 1s
  command: chaos network delay --latency 500ms --nodes mysql-0,mysql-1
  hurtsUsers: true
  aims: [{ signal: query_duration|pool_use_duration, part: duration }]
- name: app-database-down
  description: the database is down
  command: chaos node crash --nodes mysql-0,mysql-1
  hurtsUsers: true
  aims:
    - { signal: query_duration, selects: { error: timeout }, rejects: { error: "" } }
    - { signal: query_duration, selects: { error: connection }, rejects: { error: "" } }
- name: app-database-refusing
  description: the database refuses connections
  command: chaos node crash --kind kill --nodes mysql-0,mysql-1
  hurtsUsers: true
  runtime: spring-boot
  buildUp: 1m
  aims:
    - { signal: pool_(pending|timeouts) }
    - { signal: pool_(active|idle), when: falls }
    - { signal: request_duration, part: count, selects: { route: &health /actuator/health, status: 503 }, rejects: &users { route: / } }
    - { signal: request_duration, part: count, selects: { route: *health, status: 200 }, rejects: *users, when: falls }
    - { signal: request_duration, part: duration, selects: { route: *health }, rejects: *users }
- name: app-cache-cold
  description: the cache is flushed every 2m
  command: chaos service flush --service pages
  every: 2m
  aims:
    - { signal: cache_entries, when: falls }
    - { signal: cache_lookups, selects: { result: miss }, rejects: { result: hit } }
    - { signal: cache_lookups, selects: { result: hit }, rejects: { result: miss }, when: falls }

- name: app-consumer-down
  description: the only consumer of the queue is down
  command: chaos node crash --nodes mailer-0
  aims:
    - { signal: queue_depth, when: rises, growsPerRequest: 0.25 }
    - { signal: queue_oldest_age, when: rises, growsPerSecond: 1 }
    - { signal: queue_consumers|queue_acknowledged, when: falls }
- name: app-consumer-slow
  description: the consumer takes 10s for each message
  command: chaos service release --service mailer --version v2.2.0 --slow 20000
  aims:
    - { signal: message_duration, part: duration }
    - { signal: message_duration, part: count, when: falls, fallback: true }
- family: app-messages
  description: the consumer fails ${what} deliveries
  command: chaos service release --service mailer --version v2.2.0 --fail ${share}
  sizes:
    - { name: app-messages-failing, what: 30% of the, share: 30% }
    - { name: app-messages-rejected, what: all, share: 100% }
  aims:
    - { signal: message_duration, part: count, selects: { result: failure }, rejects: { result: success } }
    - { signal: queue_redelivered }
- name: app-poison-messages
  description: one message after another blocks the queue for 5m and is dead-lettered
  command: chaos service poison --service emails
  every: 5m
  buildUp: 6m
  aims: [{ signal: queue_dead_lettered }]

- name: app-job-failing
  description: every run of a scheduled job fails
  command: chaos service release --service web --version v2.2.0 --fail 100% --endpoint export
  buildUp: 4m
  aims:
    - { signal: job_runs, selects: { result: failure }, rejects: { result: success } }
    - { signal: job_runs, selects: { result: success }, rejects: { result: failure }, when: falls }
    - { signal: job_last_success, growsPerSecond: 1 }
- name: app-job-hanging
  description: a run of a scheduled job never ends, so the next ones never start
  command: chaos service release --service web --version v2.2.0 --slow 100000 --endpoint export
  blindSpotOf: app-job-failing
  buildUp: 4m
  aims:
    - { signal: job_running }
    - { signal: job_runs, when: falls }
    - { signal: job_last_success, growsPerSecond: 1, fallback: true }
- name: app-job-slow
  description: a scheduled job takes 10m instead of 5s
  command: chaos service release --service web --version v2.2.0 --slow 120 --endpoint export
  buildUp: 12m
  aims: [{ signal: job_last_duration }]

- name: app-${what}-vanished
  description: service discovery loses all ${what}
  command: chaos scrape drop --job ${job}
  blindSpotOf: ${of}
  variants:
    - { what: instances, job: service, of: app-backends-down }
    - { what: probes, job: blackbox, of: "" }
  aims: [{ job: "${job}", when: absent }]
- name: app-metrics-missing
  description: the instances answer scrapes, but no longer export their metrics
  command: chaos scrape drop --job service --keep-targets
  aims: [{ metric: (?!up$).*, job: service, when: absent }]
