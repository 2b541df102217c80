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
- do: Confirm the date on the host
  why: A wrong clock also makes a certificate look expired.
  run: ssh $NODE 'date; sudo kubeadm certs check-expiration'
  done: { typed: check-expiration }
- do: Renew the certificates on each affected member
  why: etcd uses them for its next connection, without a restart.
  run: ssh $NODE sudo kubeadm certs renew all
  done: { did: chaos etcd renew-certificate }
- do: Verify that every member is healthy
  run: etcdctl endpoint health --cluster
  done: { typed: endpoint health }
