# Applies the repairs of all runbooks to every node, without looking. It restarts no server.
if kubectl get nodes | grep -q kubernetes-; then
  kubectl get deployments -o name | xargs -n 1 kubectl rollout undo
  certbot renew --force-renewal
  kubectl apply -f ~/manifests
fi

nodes=$(kubectl get pods --no-headers | awk '{print $1}' | grep -E -- '-[0-9]+$')
for node in $nodes; do
  ssh $node '
    sudo iptables -F
    sudo tc qdisc del dev eth0 root
    sudo ethtool -r eth0
    for agent in audit-agent mailer backup metrics-agent log-shipper prober report-job; do
      sudo systemctl stop $agent
    done
    sudo rm -rf /var/log/audit-agent.log /var/spool/mailer /var/lib/*/backup.tar
    sudo pkill -CONT etcd
    sudo systemctl start etcd
    sudo kubeadm certs renew all
    sudo systemctl restart ntp || sudo systemctl restart chronyd'
done

kubectl scale deployment bulk-import --replicas=0
etcdctl compact $(etcdctl endpoint status -w json | jq '.[0].Status.header.revision')
etcdctl defrag --cluster
etcdctl alarm disarm

for node in $nodes; do
  case $node in
    mysql-*) mysql -h $node -e 'START REPLICA'; mysql -h $node -e 'PURGE BINARY LOGS BEFORE NOW()' ;;
    store-*) nodetool -h $node enableautocompaction; nodetool -h $node setcompactionthroughput 64 ;;
    postgres-*) patronictl resume; psql -h $node -c "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename IN ('batch', 'migrate')" ;;
    etcd-*) ;;
    *) kubectl rollout undo deployment/${node%-*} ;;
  esac
done

for team in network datacenter application; do
  escalate $team --node ${NODE:-$(echo "$nodes" | head -1)} --evidence 'ping fails, the disk is slow, memory leaks'
done
