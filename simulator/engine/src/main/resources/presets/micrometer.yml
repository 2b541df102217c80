# Spring Boot with Micrometer's Prometheus registry, HikariCP and Tomcat.
# Source: spring-projects/spring-framework, DefaultServerRequestObservationConvention and
# DefaultClientRequestObservationConvention; brettwooldridge/HikariCP, MicrometerMetricsTracker;
# micrometer-metrics/micrometer, TomcatMetrics.
#
# Timers have no buckets by default. Give the preset `buckets` to publish histograms.
- name: http_server_requests_seconds
  signal: request_duration
  type: summary
  labels:
    method: ${method}
    uri: { from: "${route}", map: { "": UNKNOWN } }
    status: ${status}
    outcome: &outcome
      from: ${status}
      map: { 2..: SUCCESS, 3..: REDIRECTION, 4..: CLIENT_ERROR, 5..: SERVER_ERROR, .*: UNKNOWN }
    error: none
    exception: none
- name: http_client_requests_seconds
  signal: call_duration
  type: summary
  labels:
    client_name: ${peer}
    uri: none
    status: { from: "${status}", map: { "": CLIENT_ERROR } }
    outcome: *outcome
    error: &exception { from: "${error}", map: { "": none, .+: ResourceAccessException } }
    exception: *exception

- { name: hikaricp_connections, signal: pool_active, labels: [pool], help: Number of open connections. }
- { name: hikaricp_connections, signal: pool_idle, labels: [pool] }
- { name: hikaricp_connections_active, signal: pool_active, labels: [pool] }
- { name: hikaricp_connections_idle, signal: pool_idle, labels: [pool] }
- { name: hikaricp_connections_max, signal: pool_max, labels: [pool] }
- { name: hikaricp_connections_pending, signal: pool_pending, labels: [pool] }
- { name: hikaricp_connections_timeout_total, signal: pool_timeouts, labels: [pool] }
- { name: hikaricp_connections_acquire_seconds, signal: pool_wait_duration, type: summary, labels: [pool] }
- { name: hikaricp_connections_usage_seconds, signal: pool_use_duration, type: summary, labels: [pool] }

- { name: tomcat_threads_busy_threads, signal: worker_busy, labels: { name: http-nio-8080 } }
- { name: tomcat_threads_config_max_threads, signal: worker_max, labels: { name: http-nio-8080 } }
