# A handshake needs a valid certificate, and a correct clock on both sides.
members() { promql "$1" | grep -o 'instance="etcd-[0-9]' | cut -d'"' -f2 | grep .; }
skewed='abs(node_time_seconds - timestamp(node_time_seconds)) > 1'
step() { for node in $nodes; do ssh $node sudo systemctl restart ntp; done; }

if nodes=$(members 'x509_cert_not_after < time()'); then
  claim certificate $(echo $nodes | tr ' ' ,)
  for node in $nodes; do ssh $node sudo kubeadm certs renew all; done
elif nodes=$(members "$skewed"); then
  list=$(echo $nodes | tr ' ' ,)
  unit=$(ssh ${list%%,*} systemctl is-active ntp)
  step
  sleep 15
  if members "$skewed"; then
    claim time-source $list
    escalate network --node $list --evidence 'the clock agrees with its time server, but is wrong'
    until escalate status | grep -i resolved; do sleep 30; done
    step
  elif [ $unit = inactive ]; then
    claim ntp-stopped $list
  else
    claim clock-skew $list
  fi
fi

until etcdctl endpoint health --cluster; do sleep 30; done
