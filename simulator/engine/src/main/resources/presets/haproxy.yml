# HAProxy's built-in exporter. An ingress is one frontend, and each service behind it is a backend.
# Source: the output of HAProxy 2.6, which ProxyConformanceTest compares with this preset.
- name: haproxy_frontend_http_requests_total
  signal: ingress_duration
  help: Total number of requests of a frontend.
  labels: { proxy: "${service}" }
- name: haproxy_frontend_http_responses_total
  signal: ingress_duration
  help: Total number of responses of a frontend, by status class.
  labels:
    proxy: ${service}
    code: &code { from: "${status_class}", always: [1xx, 2xx, 3xx, 4xx, 5xx, other] }

- name: haproxy_backend_http_responses_total
  signal: ingress_duration
  help: Total number of responses of a backend, by status class.
  where: { backend: .+ }
  labels: { proxy: "${backend}", code: *code }
- { name: haproxy_backend_current_sessions, signal: ingress_in_flight, labels: &backend { proxy: "${backend}" } }
- { name: haproxy_backend_active_servers, signal: ingress_servers_up, labels: *backend }
# A retry goes to another server, as with `option redispatch 1`.
- { name: haproxy_backend_redispatch_warnings_total, signal: ingress_retries, labels: *backend }
- name: haproxy_backend_status
  signal: ingress_servers_up
  help: State of a backend; 1 for the current state.
  flag: nonzero
  labels: { proxy: "${backend}", state: UP }
- name: haproxy_backend_status
  signal: ingress_servers_up
  flag: zero
  labels: { proxy: "${backend}", state: DOWN }

- name: haproxy_server_http_responses_total
  signal: ingress_server_responses
  labels: { proxy: "${backend}", server: "${server}", code: *code }
- name: haproxy_server_connection_errors_total
  signal: ingress_server_connection_errors
  labels: &server { proxy: "${backend}", server: "${server}" }
- { name: haproxy_server_check_failures_total, signal: ingress_server_check_failures, labels: *server }
- name: haproxy_server_status
  signal: ingress_server_up
  help: State of a server; 1 for the current state.
  labels: { proxy: "${backend}", server: "${server}", state: { from: UP, always: [MAINT, DRAIN, NOLB] } }
- name: haproxy_server_status
  signal: ingress_server_up
  flag: zero
  labels: { proxy: "${backend}", server: "${server}", state: DOWN }
