# The ingress-nginx controller, with its default buckets.
# Source: kubernetes/ingress-nginx, internal/ingress/metric/collectors/socket.go and controller.go.
- name: nginx_ingress_controller_requests
  signal: ingress_duration
  type: counter
  help: Total number of requests that an ingress answered.
  labels: &request
    controller_class: k8s.io/ingress-nginx
    controller_namespace: default
    controller_pod: ${node}
    namespace: default
    ingress: ${service}
    service: ${backend}
    host: ${host}
    path: ${path}
    method: ${method}
    status: ${status}
- { name: nginx_ingress_controller_request_duration_seconds, signal: ingress_duration, labels: *request }
- name: nginx_ingress_controller_ssl_expire_time_seconds
  signal: ingress_certificate_expiry
  labels: { class: k8s.io/ingress-nginx, namespace: default, host: "${host}" }
