# The rate, errors and latency of services, and the saturation of what they depend on.
title: Services
fragments:
  errorLimits: warn above 0.01, alert 0.05, page 0.1
  saturationLimits: warn above 0.8, alert 0.95
  byRoute: app, http_request_method, http_route
  byCallee: app, server_address
  byPool: app, db_client_connection_pool_name
  byQueue: app, messaging_destination_name
  appRate(labels; series): $appSum($labels; rate($series[1m]))
  latency(rank; labels; buckets): histogram_quantile($rank, $appRate($labels, le; $buckets))
  # Servers and ingresses name the status label differently. Series without one give no value.
  responses(codes): |-
    ($appRate(app; {$served(count), http_response_status_code=~"$codes"})
      or $appRate(app; {$served(count), status=~"$codes"}))
  routeResponses(codes): |-
    ($appRate($byRoute; http_server_request_duration_seconds_count{http_route!="", http_response_status_code=~"$codes"})
      or $appRate($byRoute; http_server_request_duration_seconds_count{http_route!="", status=~"$codes"}))
  # Selects the job of services, because their clients export the same metrics.
  called(part): __name__=~"http_client_request_duration_seconds_$part|db_client_operation_duration_seconds_$part", job="service"
  # A call that gets no connection is never attempted, so only its pool counts it.
  withPoolTimeouts(attempts): |-
    $appSum($byCallee; rate($attempts[1m])
      or label_replace(rate(db_client_connection_timeouts_total{job="service"}[1m]),
        "server_address", "$1", "db_client_connection_pool_name", "(.+)"))
  calls: $withPoolTimeouts({$called(count)})
  lookups: sum by (cache) (rate(cache_lookups_total[1m]))
  consumed: $appRate($byQueue; messaging_process_duration_seconds_count)
panels:
  - id: services
    title: Services
    row: "{app}"
    queries:
      - title: rate
        unit: per-second
        query: $appRate(app; {$served(count)})
      - title: errors
        unit: share
        limits: $errorLimits
        query: $ratio($responses(5..); $responses([1-5]..))
      - title: p50
        unit: seconds
        query: $latency(0.5; app; {$served(bucket)})
      - title: p99
        unit: seconds
        query: $latency(0.99; app; {$served(bucket)})
      - title: instances up
        unit: share
        limits: warn below 1, page 0.5
        query: avg by (app) ($withApp(up{job="service"}))

  - id: endpoints
    title: Endpoints
    optional: true
    row: "{app} {http_request_method} {http_route}"
    queries:
      - title: rate
        unit: per-second
        query: $appRate($byRoute; http_server_request_duration_seconds_count{http_route!=""})
      - title: errors
        unit: share
        limits: $errorLimits
        query: $ratio($routeResponses(5..); $routeResponses([1-5]..))
      - title: 4xx
        unit: share
        limits: warn above 0.1
        query: $ratio($routeResponses(4..); $routeResponses([1-5]..))
      - title: p99
        unit: seconds
        query: $latency(0.99; $byRoute; http_server_request_duration_seconds_bucket{http_route!=""})

  - id: dependencies
    title: Dependencies
    optional: true
    row: "{app} -> {server_address}"
    queries:
      - title: rate
        unit: per-second
        query: $calls
      - title: errors
        unit: share
        limits: $errorLimits
        query: $ratio($withPoolTimeouts({$called(count), error_type=~"5..|429|[^0-9].*"}); $calls)
      - title: 4xx
        unit: share
        limits: warn above 0.1
        query: $ratio($appRate($byCallee; {$called(count), error_type=~"4.."}); $calls)
      - title: p99
        unit: seconds
        query: $latency(0.99; $byCallee; {$called(bucket)})

  - id: workers
    title: Workers
    optional: true
    row: "{app}"
    queries:
      - title: busy
        unit: share
        limits: $saturationLimits
        query: |-
          $appSum(app; app_workers_busy)
          / $appSum(app; app_workers_max)
      - title: queued
        query: $appSum(app; app_requests_queued)

  - id: pools
    title: Connection Pools
    optional: true
    row: "{app} -> {db_client_connection_pool_name}"
    queries:
      - title: in use
        unit: share
        limits: $saturationLimits
        query: |-
          $appSum($byPool; db_client_connection_count{db_client_connection_state="used"})
          / $appSum($byPool; db_client_connection_max)
      - title: waiting
        query: $appSum($byPool; db_client_connection_pending_requests)
      - title: p99 wait
        unit: seconds
        limits: warn above 0.1
        query: $latency(0.99; $byPool; db_client_connection_wait_time_seconds_bucket)
      - title: timeouts
        unit: per-second
        limits: $alertAboveZero
        query: $appRate($byPool; db_client_connection_timeouts_total)

  - id: caches
    title: Caches
    optional: true
    row: "{cache}"
    queries:
      - title: hit ratio
        unit: share
        limits: warn below 0.5
        query: $ratio(sum by (cache) (rate(cache_lookups_total{result="hit"}[1m])); $lookups)
      - title: lookups
        unit: per-second
        query: $lookups
      - title: entries
        query: sum by (cache) (cache_entries)

  - id: queues
    title: Message Queues
    optional: true
    row: "{queue}"
    queries:
      - title: depth
        query: sum by (queue) (queue_messages)
      - title: oldest
        unit: seconds
        limits: warn above 60, alert 300
        query: max by (queue) (queue_oldest_message_age_seconds)
      - title: published
        unit: per-second
        query: sum by (queue) (rate(queue_messages_published_total[1m]))
      - title: acknowledged
        unit: per-second
        query: sum by (queue) (rate(queue_messages_acknowledged_total[1m]))
      - title: redelivered
        unit: per-second
        query: sum by (queue) (rate(queue_messages_redelivered_total[1m]))
      - title: dead letters (1h)
        limits: warn above 0
        query: sum by (queue) (increase(queue_messages_dead_lettered_total[1h]))

  - id: consumers
    title: Consumers
    optional: true
    row: "{messaging_destination_name} -> {app}"
    queries:
      - title: rate
        unit: per-second
        query: $consumed
      - title: errors
        unit: share
        limits: $errorLimits
        query: $ratio($appRate($byQueue; messaging_process_duration_seconds_count{error_type!=""}); $consumed)
      - title: p99
        unit: seconds
        query: $latency(0.99; $byQueue; messaging_process_duration_seconds_bucket)

  - id: jobs
    title: Scheduled Jobs
    optional: true
    row: "{app} {job_name}"
    queries:
      - title: running
        query: $appSum(app, job_name; job_running)
      - title: since success
        unit: seconds
        query: time() - max by (app, job_name) ($withApp(job_last_success_timestamp_seconds > 0))
      - title: last duration
        unit: seconds
        query: max by (app, job_name) ($withApp(job_last_duration_seconds))
      - title: failures (24h)
        limits: warn above 0
        query: $appSum(app, job_name; increase(job_runs_total{result="failure"}[24h]))

  - id: probes
    title: Probes
    optional: true
    row: "{instance}"
    queries:
      - title: succeeded
        unit: share
        limits: warn below 1, page 0.5
        query: $probeSuccess
      - title: status
        query: max by (instance) (probe_http_status_code)
      - title: duration
        unit: seconds
        query: max by (instance) (probe_duration_seconds)
      - title: certificate expires in
        unit: seconds
        limits: warn below 1209600, page 86400 # 14 days and 1 day
        query: min by (instance) (probe_ssl_earliest_cert_expiry) - time()

  - { id: changes, title: Changes, type: changes, optional: true }
