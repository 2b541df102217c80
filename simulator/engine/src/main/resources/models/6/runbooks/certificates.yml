runbook: certificates
symptom: TLS handshakes with etcd fail
alerts: [EtcdCertificateExpired, EtcdCertificateExpiring]
contact: Infrastructure
escalation: "@infra-oncall"
steps:
- do: Check the certificates of all members
  why: Certificates that were issued together expire together.
  run: promql 'x509_cert_not_after - time()'
  done: { typed: x509_cert_not_after }
  choose: [expired, valid]
- do: Confirm the date on the host
  if: expired
  run: ssh $NODE 'date; sudo kubeadm certs check-expiration'
  done: { typed: check-expiration }
- do: Renew the certificates on each affected member
  if: expired
  why: etcd uses them for its next connection, without a restart. In a drill, claim certificate.
  run: ssh $NODE sudo kubeadm certs renew all
  done: { did: chaos etcd renew-certificate }
- do: Compare the clocks
  if: valid
  why: A wrong clock makes a valid certificate look expired or not yet valid.
  run: promql 'abs(node_time_seconds - timestamp(node_time_seconds)) > 1'
  done: { typed: node_time_seconds }
- do: Restart the time daemon of each wrong clock, which steps it
  if: valid
  why: In a drill, claim ntp-stopped if the unit was inactive, and clock-skew if it ran and the step has helped.
  run: ssh $NODE 'systemctl is-active ntp; sudo systemctl restart ntp; date'
  done: { typed: systemctl restart }
  choose: [correct now, still wrong]
- do: Have the time server repaired, and step again
  if: still wrong
  why: In a drill, claim time-source.
  run: |
    escalate network --node $NODE --evidence 'the clock agrees with its time server, but is wrong'
    until escalate status | grep resolved; do sleep 30; done
    ssh $NODE sudo systemctl restart ntp
  done: { did: chaos escalate }
- do: Verify that every member is healthy
  run: etcdctl endpoint health --cluster
  done: { typed: endpoint health }
