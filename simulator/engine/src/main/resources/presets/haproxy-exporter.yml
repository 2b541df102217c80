# The separate haproxy_exporter, which labels frontends and backends by kind instead of with proxy.
# Source: prometheus/haproxy_exporter, haproxy_exporter.go.
- name: haproxy_frontend_http_requests_total
  signal: ingress_duration
  help: Total number of requests of a frontend.
  labels: { frontend: "${service}" }
- name: haproxy_frontend_http_responses_total
  signal: ingress_duration
  help: Total number of responses of a frontend, by status class.
  labels:
    frontend: ${service}
    code: &code { from: "${status_class}", always: [1xx, 2xx, 3xx, 4xx, 5xx, other] }

- name: haproxy_backend_http_responses_total
  signal: ingress_duration
  help: Total number of responses of a backend, by status class.
  where: { backend: .+ }
  labels: { backend: "${backend}", code: *code }
- { name: haproxy_backend_current_sessions, signal: ingress_in_flight, labels: [backend] }
- { name: haproxy_backend_redispatch_warnings_total, signal: ingress_retries, labels: [backend] }
- { name: haproxy_backend_up, signal: ingress_servers_up, flag: nonzero, labels: [backend], help: 1 if a backend has a healthy server. }

- name: haproxy_server_http_responses_total
  signal: ingress_server_responses
  labels: { backend: "${backend}", server: "${server}", code: *code }
- { name: haproxy_server_connection_errors_total, signal: ingress_server_connection_errors, labels: [backend, server] }
- { name: haproxy_server_check_failures_total, signal: ingress_server_check_failures, labels: [backend, server] }
- { name: haproxy_server_up, signal: ingress_server_up, labels: [backend, server] }
