# The page may name only some of the members, so check them all.
expired=$(promql 'x509_cert_not_after < time()' | grep -o 'instance="etcd-[0-9]' | cut -d'"' -f2)
claim certificate $(echo $expired | tr ' ' ,)

for node in $expired; do
  ssh $node sudo kubeadm certs renew all
done

until etcdctl endpoint health --cluster; do sleep 30; done
