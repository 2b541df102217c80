runbook: ingress-certificate
symptom: probes fail, and the ingress sees no requests
alerts: [IngressCertificateExpired, IngressCertificateExpiring, ProbeFailing]
contact: Services
steps:
- do: Check the seconds that the certificate has left
  why: A failed handshake is no request, so the error ratio stays at zero.
  run: promql 'nginx_ingress_controller_ssl_expire_time_seconds - time()'
  done: { typed: ssl_expire_time }
- do: Check the status that the probes get
  why: With 0 and a valid certificate, check the name and the ingress pods. With 5xx, use the runbook bad-change.
  run: promql probe_http_status_code
  done: { typed: probe_http_status_code }
- do: Renew the certificate
  run: chaos service certificate --service $INGRESS --expires-in 90d
  done:
    did: chaos service certificate
    promql: min(nginx_ingress_controller_ssl_expire_time_seconds) - time() > 14 * 86400 unless on () probe_success == 0
