# Alerts for applications. What users notice pages, and its causes warn.
groups:
# The objectives are those of the SLO dashboard: 99.9 % of the requests end without a 5xx status,
# and 99 % of those within 500 ms. They apply to each route of an ingress, by host and path, and
# to each service that declares endpoints, by app.
- name: objectives
  interval: 30s
  rules:
  - record: slo:requests:rate1m
    expr: |
      sum by (host, path, status) (rate(nginx_ingress_controller_requests[1m]))
      or sum by (app, status) (label_replace(
        rate(http_server_request_duration_seconds_count{http_route!=""}[1m])
        * on (job, instance) group_left (app) app_build_info,
        "status", "$1", "http_response_status_code", "(.*)"))
  - record: slo:fast_requests:rate1m
    expr: |
      sum by (host, path) (
        rate(nginx_ingress_controller_request_duration_seconds_bucket{le="0.5", status!~"5.."}[1m]))
      or sum by (app) (
        rate(http_server_request_duration_seconds_bucket{le="0.5", http_route!="", http_response_status_code!~"5.."}[1m])
        * on (job, instance) group_left (app) app_build_info)
  - record: slo:bad_requests:rate1m
    expr: |
      sum by (host, path, app) (slo:requests:rate1m{status=~"5.."})
      or 0 * sum by (host, path, app) (slo:requests:rate1m)
    labels: {objective: availability}
  - record: slo:bad_requests:rate1m
    expr: sum by (host, path, app) (slo:requests:rate1m{status!~"5.."}) - slo:fast_requests:rate1m
    labels: {objective: latency}
  # A quiet service has the budget of one request per second, so single errors do not alert.
  - record: slo:budget:rate1m
    expr: 0.001 * clamp_min(sum by (host, path, app) (slo:requests:rate1m), 1)
    labels: {objective: availability}
  - record: slo:budget:rate1m
    expr: 0.01 * clamp_min(sum by (host, path, app) (slo:requests:rate1m{status!~"5.."}), 1)
    labels: {objective: latency}
  # A long window is divided by its full number of evaluations, so time without data counts as
  # healthy and the alerts take as long without history as with it. A short window ends the alert.
  - record: slo:fast_burn:rate
    expr: |
      sum_over_time(slo:bad_requests:rate1m[10m]) / 20 / avg_over_time(slo:budget:rate1m[10m]) > 36
      and slo:bad_requests:rate1m / slo:budget:rate1m > 36
      or
      sum_over_time(slo:bad_requests:rate1m[1h]) / 120 / avg_over_time(slo:budget:rate1m[1h]) > 14.4
      and sum_over_time(slo:bad_requests:rate1m[5m]) / sum_over_time(slo:budget:rate1m[5m]) > 14.4
  - record: slo:slow_burn:rate
    expr: |
      sum_over_time(slo:bad_requests:rate1m[6h]) / 720 / avg_over_time(slo:budget:rate1m[6h]) > 6
      and sum_over_time(slo:bad_requests:rate1m[30m]) / sum_over_time(slo:budget:rate1m[30m]) > 6
  # Users call an ingress, or a service directly.
  - record: slo:user_facing:info
    expr: |
      group by (host, path) (slo:budget:rate1m{host!=""})
      or group by (app) (app_build_info and on (job, instance) user_requests_total)
  - alert: ErrorBudgetBurn
    expr: slo:slow_burn:rate{objective="availability"} and on (host, path, app) slo:user_facing:info
    for: 5m
    labels: {severity: warn, team: services}
    annotations: &errors
      summary: "Errors spend the budget of {{ $labels.host }}{{ $labels.path }}{{ $labels.app }} {{ $value | printf \"%.0f\" }} times too fast"
      remedy: find the failing service, and roll back its latest change
  - alert: ErrorBudgetBurn
    expr: slo:fast_burn:rate{objective="availability"} and on (host, path, app) slo:user_facing:info
    for: 1m
    keep_firing_for: 3m
    labels: {severity: page, team: services}
    annotations: *errors
  - alert: LatencyBudgetBurn
    expr: slo:slow_burn:rate{objective="latency"} and on (host, path, app) slo:user_facing:info
    for: 5m
    labels: {severity: warn, team: services}
    annotations: &latency
      summary: "Slow responses spend the budget of {{ $labels.host }}{{ $labels.path }}{{ $labels.app }} {{ $value | printf \"%.0f\" }} times too fast"
      remedy: find the last slow service of the chain, and roll back its latest change
  - alert: LatencyBudgetBurn
    expr: slo:fast_burn:rate{objective="latency"} and on (host, path, app) slo:user_facing:info
    for: 1m
    keep_firing_for: 3m
    labels: {severity: page, team: services}
    annotations: *latency
  - alert: ServiceErrorBudgetBurn
    expr: slo:fast_burn:rate{objective="availability"} unless on (host, path, app) slo:user_facing:info
    for: 1m
    keep_firing_for: 3m
    labels: {severity: warn, team: services}
    annotations: *errors
  - alert: ServiceLatencyBudgetBurn
    expr: slo:fast_burn:rate{objective="latency"} unless on (host, path, app) slo:user_facing:info
    for: 1m
    keep_firing_for: 3m
    labels: {severity: warn, team: services}
    annotations: *latency

# The objectives miss requests that never reach the ingress.
- name: ingress
  interval: 30s
  rules:
  - alert: ProbeFailing
    expr: max by (instance) (probe_success) == 0
    for: 2m
    labels: {severity: page, team: services}
    annotations:
      summary: "All probes of {{ $labels.instance }} fail"
      remedy: check the certificate, the name and the backends of the ingress
  - alert: NoHealthyBackend
    expr: max by (backend) (ingress_server_up) == 0
    for: 30s
    labels: {severity: page, team: services}
    annotations:
      summary: "No instance of {{ $labels.backend }} passes the health checks of the ingress"
      remedy: restore its instances, or shed load if they are saturated
  - alert: IngressCertificateExpiring
    expr: 0 < min by (host) (nginx_ingress_controller_ssl_expire_time_seconds) - time() < 14 * 86400
    labels: {severity: warn, team: services}
    annotations:
      summary: "The certificate of {{ $labels.host }} expires in {{ $value | humanizeDuration }}"
      remedy: renew the certificate
  - alert: IngressCertificateExpired
    expr: time() - min by (host) (nginx_ingress_controller_ssl_expire_time_seconds) >= 0
    labels: {severity: page, team: services}
    annotations:
      summary: "The certificate of {{ $labels.host }} has expired, so users cannot connect"
      remedy: renew the certificate

# Slow calls have LatencyHigh and TimeoutEffectivenessLow, in async-health.yml.
- name: dependencies
  interval: 30s
  rules:
  # That file also covers the calls of a bare call graph, which has no objectives.
  - record: app_server_address_error_type:calls:rate2m
    expr: |
      sum by (app, server_address, error_type) (
        (rate(db_client_operation_duration_seconds_count[2m])
          or rate(http_client_request_duration_seconds_count{job="service"}[2m]) and on () slo:budget:rate1m)
        * on (job, instance) group_left (app) app_build_info)
  # Most 4xx responses are the user's mistake, but a refused credential is the caller's.
  - alert: DependencyFailing
    expr: |
      (sum by (app, server_address) (
        app_server_address_error_type:calls:rate2m{error_type=~"401|5..|timeout|connection|dns|_OTHER"}) > 0.05)
      / sum by (app, server_address) (app_server_address_error_type:calls:rate2m) > 0.1
    for: 2m
    labels: {severity: warn, team: services}
    annotations:
      summary: "{{ $value | humanizePercentage }} of the calls from {{ $labels.app }} to {{ $labels.server_address }} fail"
      remedy: check the error type; roll back the caller, or restore the dependency
  - alert: DependencyRateLimiting
    expr: |
      (sum by (app, server_address) (app_server_address_error_type:calls:rate2m{error_type="429"}) > 0.05)
      / sum by (app, server_address) (app_server_address_error_type:calls:rate2m) > 0.05
    for: 2m
    labels: {severity: warn, team: services}
    annotations:
      summary: "{{ $labels.server_address }} answers {{ $value | humanizePercentage }} of the calls from {{ $labels.app }} with 429"
      remedy: stop the retries, and call it less often
  # A full pool is not a problem until requests wait for it.
  - alert: ConnectionPoolExhausted
    expr: |
      db_client_connection_pending_requests > 0
      or rate(db_client_connection_timeouts_total[1m]) > 0
    for: 2m
    labels: {severity: warn, team: services}
    annotations:
      summary: "Requests of {{ $labels.instance }} wait for a connection to {{ $labels.db_client_connection_pool_name }}"
      remedy: find out whether connections leak or calls have become slow
  # Each cache has its own normal ratio, which takes some lookups to measure.
  - record: cache:hits:ratio_rate2m
    expr: |
      sum by (cache) (increase(cache_lookups_total{result="hit"}[2m]))
      / (sum by (cache) (increase(cache_lookups_total[2m])) > 200)
  - alert: CacheHitRatioDropped
    expr: cache:hits:ratio_rate2m < max_over_time(cache:hits:ratio_rate2m[1h]) - 0.25
    for: 1m
    labels: {severity: warn, team: services}
    annotations:
      summary: "The hit ratio of {{ $labels.cache }} has dropped to {{ $value | humanizePercentage }}"
      remedy: if the origin is saturated, admit fewer users until the cache has filled

- name: background-work
  interval: 30s
  rules:
  # The age rises whether consumers are too slow or one message holds up a partition.
  - alert: QueueMessagesOld
    expr: queue_oldest_message_age_seconds > 60
    for: 1m
    labels: {severity: warn, team: services}
    annotations: &old
      summary: "The oldest message in {{ $labels.queue }} has waited for {{ $value | humanizeDuration }}"
      remedy: skip the message that blocks a partition, or restore the consumers
  - alert: QueueMessagesOld
    expr: queue_oldest_message_age_seconds > 900
    for: 1m
    labels: {severity: page, team: services}
    annotations: *old
  - alert: QueueWithoutConsumers
    expr: queue_consumers == 0
    for: 2m
    labels: {severity: warn, team: services}
    annotations:
      summary: "No consumer of {{ $labels.queue }} is running"
      remedy: restore the consumers
  - alert: QueueDeadLetters
    expr: increase(queue_messages_dead_lettered_total[5m]) > 0
    labels: {severity: warn, team: services}
    annotations:
      summary: "{{ $labels.queue }} has given up on messages"
      remedy: find the error in the log of the consumer
  # This has samples only just after a run.
  - record: instance_job_name:job_failures:ratio_rate1m
    expr: |
      sum by (instance, job_name) (rate(job_runs_total{result="failure"}[1m]))
      / (sum by (instance, job_name) (rate(job_runs_total[1m])) > 0)
  - alert: ScheduledJobFailing
    expr: last_over_time(instance_job_name:job_failures:ratio_rate1m[6h]) == 1
    labels: {severity: warn, team: services}
    annotations:
      summary: "The last run of {{ $labels.job_name }} on {{ $labels.instance }} failed"
      remedy: find the error in the log of the instance
  # The ranges keep the alert working while the instance is down.
  - alert: ScheduledJobStale
    expr: |
      time() - last_over_time(job_last_success_timestamp_seconds[6h])
      > 2 * last_over_time(job_interval_seconds[6h]) + last_over_time(job_last_duration_seconds[6h]) + 60
    for: 1m
    labels: {severity: warn, team: services}
    annotations:
      summary: "{{ $labels.job_name }} last succeeded {{ $value | humanizeDuration }} ago"
      remedy: check that its instance is up and that no run is stuck
