# OpenTelemetry's semantic conventions, under the names that its Prometheus exporter gives them.
# Source: open-telemetry/semantic-conventions, docs/http/http-metrics.md,
# docs/db/database-metrics.md and docs/messaging/messaging-metrics.md.
#
# The HTTP metrics have the buckets of Skew's clients instead of the advised ones, so that they can be
# added up. The server metric has no error_type; select on the status code.
- name: http_server_active_requests
  signal: request_in_flight
  help: Number of requests in progress or queued.
- name: http_server_request_duration_seconds
  signal: request_duration
  help: Duration of server requests, from arrival to response.
  labels:
    http_request_method: ${method}
    http_route: ${route}
    http_response_status_code: ${status}
  buckets: &http [0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10]
- name: http_client_request_duration_seconds
  signal: call_duration
  help: Duration of client requests, until the response or the client timeout.
  labels:
    server_address: ${peer}
    http_response_status_code: ${status}
    error_type: { from: "${error}${status}", map: { "[123]..": "" } }
  buckets: *http

- name: db_client_operation_duration_seconds
  signal: query_duration
  help: Duration of attempts to query a data store.
  labels:
    db_system_name: { from: "${peer}", map: { postgres: postgresql } }
    server_address: ${peer}
    db_operation_name: ${operation}
    error_type: { from: "${error}", map: { error: _OTHER } }
  buckets: &db [0.001, 0.005, 0.01, 0.05, 0.1, 0.5, 1, 5, 10]
- name: db_client_connection_count
  signal: pool_active
  help: Number of connections of a pool, by state.
  labels: { db_client_connection_pool_name: "${pool}", db_client_connection_state: used }
- name: db_client_connection_count
  signal: pool_idle
  labels: { db_client_connection_pool_name: "${pool}", db_client_connection_state: idle }
- name: db_client_connection_max
  signal: pool_max
  labels: &pool { db_client_connection_pool_name: "${pool}" }
- { name: db_client_connection_pending_requests, signal: pool_pending, labels: *pool }
- { name: db_client_connection_timeouts_total, signal: pool_timeouts, labels: *pool }
- { name: db_client_connection_wait_time_seconds, signal: pool_wait_duration, labels: *pool, buckets: *db }
- { name: db_client_connection_use_time_seconds, signal: pool_use_duration, labels: *pool, buckets: *db }

- name: messaging_process_duration_seconds
  signal: message_duration
  labels:
    messaging_destination_name: ${queue}
    messaging_operation_name: process
    error_type: { from: "${result}", map: { success: "", failure: _OTHER } }
  buckets: [0.005, 0.01, 0.025, 0.05, 0.075, 0.1, 0.25, 0.5, 0.75, 1, 2.5, 5, 7.5, 10]
- name: messaging_client_consumed_messages_total
  signal: message_duration
  help: Total number of messages that were delivered to a consumer.
  labels: { messaging_destination_name: "${queue}", messaging_operation_name: process }
