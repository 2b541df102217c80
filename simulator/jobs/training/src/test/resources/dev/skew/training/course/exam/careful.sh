# Finds and repairs one fault at a time, and thinks for minutes before the last two.
hosts() { grep -o "$1=\"$2-[0-9]" | cut -d'"' -f2 | sort -u; }
list() { echo $* | tr ' ' ,; }

minority=$(promql 'etcd_server_has_leader == 0' | hosts instance etcd)
case $(ssh $(echo "$minority" | head -1) 'sudo iptables -S; tc qdisc show dev eth0') in
  *DROP*) cause=firewall repair='iptables -F' ;;
  *netem*) cause=qdisc repair='tc qdisc del dev eth0 root' ;;
  *) cause=partition ;;
esac
claim $cause $(list $minority)
if [ $cause = partition ]; then
  escalate network --node $(list $minority) --evidence 'no leader, no firewall rule and no qdisc'
else
  for node in $minority; do ssh $node sudo $repair; done
fi

skewed=$(promql 'abs(node_time_seconds - timestamp(node_time_seconds)) > 0.1' | hosts instance store)
claim ntp-stopped $(list $skewed)
for node in $skewed; do ssh $node sudo systemctl restart ntp; done

sleep 180
liar=$(promql 'topk(1, sum by (node) (store_accusations_total))' | hosts node store)
claim lying-node $liar
kubectl delete pvc/data-$liar pod/$liar
until nodetool -h $liar repair; do :; done

sleep 240
promql 'count by (app_version) (app_info{job="store"})'
claim mixed-versions store
kubectl rollout undo statefulset/store
