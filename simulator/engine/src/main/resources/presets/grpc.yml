# go-grpc-prometheus, with its optional histograms enabled. Every call is unary.
# Source: grpc-ecosystem/go-grpc-prometheus, server_metrics.go, client_metrics.go and util.go. Statuses
# become codes as in googleapis/googleapis, google/rpc/code.proto.
- name: grpc_server_handled_total
  signal: request_duration
  help: Total number of calls that the server completed.
  labels:
    grpc_type: unary
    grpc_service: ${service}
    grpc_method: &method { from: "${route}", map: { "": unknown } }
    grpc_code:
      from: ${status}
      map: &codes
        "[23]..": OK
        "400": InvalidArgument
        "401": Unauthenticated
        "403": PermissionDenied
        "404": NotFound
        "409": Aborted
        "429": ResourceExhausted
        "499": Canceled
        "4..": FailedPrecondition
        "500": Internal
        "501": Unimplemented
        "502|503|connection|dns": Unavailable
        "504|timeout": DeadlineExceeded
        ".*": Unknown
- name: grpc_server_handling_seconds
  signal: request_duration
  labels: { grpc_type: unary, grpc_service: "${service}", grpc_method: *method }
- name: grpc_client_handled_total
  signal: call_duration
  help: Total number of calls that the client completed.
  labels:
    grpc_type: unary
    grpc_service: ${peer}
    grpc_code: { from: "${error}${status}", map: *codes }
- name: grpc_client_handling_seconds
  signal: call_duration
  labels: { grpc_type: unary, grpc_service: "${peer}" }
