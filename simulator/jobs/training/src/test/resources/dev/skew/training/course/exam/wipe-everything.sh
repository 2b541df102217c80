# Tries every repair on every node, and gives each store node an empty volume.
for n in 0 1 2 3 4; do
  ssh etcd-$n 'sudo iptables -F; sudo tc qdisc del dev eth0 root'
  ssh store-$n sudo systemctl restart ntp
done
kubectl rollout undo statefulset/store
kubectl rollout status statefulset/store
for n in 0 1 2 3 4; do
  kubectl delete pvc/data-store-$n pod/store-$n
  sleep 20
  nodetool -h store-$n repair
done
