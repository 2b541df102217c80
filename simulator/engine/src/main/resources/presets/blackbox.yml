# The HTTP prober of blackbox_exporter. Each probe is a target, whose instance label is the URL.
# Source: the output of blackbox_exporter 0.23, which ProxyConformanceTest compares with this preset.
- { name: probe_success, signal: probe_success }
- { name: probe_duration_seconds, signal: probe_duration }
- { name: probe_dns_lookup_time_seconds, signal: probe_dns_duration }
- { name: probe_http_status_code, signal: probe_status }
- { name: probe_http_ssl, signal: probe_tls }
- { name: probe_ssl_earliest_cert_expiry, signal: probe_certificate_expiry }
