# The names that Prometheus's Go client uses in its examples, with its default buckets.
# Source: prometheus/client_golang, prometheus/promhttp/instrument_server.go and
# examples/middleware/httpmiddleware/httpmiddleware.go.
- name: http_requests_total
  signal: request_duration
  help: Total number of requests that were answered.
  labels: &labels
    code: ${status}
    handler: ${route}
    method:
      from: ${method}
      map: { GET: get, HEAD: head, POST: post, PUT: put, PATCH: patch, DELETE: delete, OPTIONS: options }
- { name: http_request_duration_seconds, signal: request_duration, labels: *labels }
