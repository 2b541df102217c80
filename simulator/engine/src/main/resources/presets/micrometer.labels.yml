# The labels of micrometer.yml from model 4 on. The sources are those of that file.
#
# An application's own exceptions have its names; RuntimeException stands for all of them.
- name: http_server_requests_seconds
  signal: request_duration
  labels:
    error: &thrown
      from: ${exception}
      map:
        "": none
        handler: RuntimeException
        pool: CannotGetJdbcConnectionException
        query: DataAccessResourceFailureException
        call: ResourceAccessException
        response: InternalServerError
    exception: *thrown
# A timeout occurs while the status is read, and the other errors before there is a response.
- name: http_client_requests_seconds
  signal: call_duration
  labels:
    status: { from: "${status}${error}", map: { timeout: IO_ERROR, connection|dns: CLIENT_ERROR } }
