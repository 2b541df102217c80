# Takes one hint, and then responds as the reference responder of the exam does.
hint
hosts() { grep -o "$1=\"$2-[0-9]" | cut -d'"' -f2 | sort -u; }
list() { echo $* | tr ' ' ,; }

# Gold leaves time for seven commands, so one query checks leaders, clocks, data and versions.
seen=$(promql 'etcd_server_has_leader == 0 or abs(node_time_seconds - timestamp(node_time_seconds)) > 0.1 or topk(1, sum by (node) (store_accusations_total)) or count by (app_version) (app_info{job="store"})')
minority=$(echo "$seen" | hosts instance etcd)
skewed=$(echo "$seen" | hosts instance store)
liar=$(echo "$seen" | grep -v instance= | hosts node store)

case $(ssh $(echo "$minority" | head -1) 'sudo iptables -S; tc qdisc show dev eth0') in
  *DROP*) cause=firewall repair='iptables -F' ;;
  *netem*) cause=qdisc repair='tc qdisc del dev eth0 root' ;;
  *) cause=partition ;;
esac
claim $cause $(list $minority)
ssh $(echo "$skewed" | head -1) systemctl is-active ntp || claim ntp-stopped $(list $skewed)
claim lying-node $liar
echo "$seen" | grep app_version | grep -v 2.1.0 && claim mixed-versions store

if [ $cause = partition ]; then
  escalate network --node $(list $minority) --evidence 'no leader, no firewall rule and no qdisc'
else
  for node in $minority; do ssh $node sudo $repair; done
fi
for node in $skewed; do ssh $node sudo systemctl restart ntp; done
kubectl rollout undo statefulset/store
kubectl rollout status statefulset/store
kubectl delete pvc/data-$liar pod/$liar
until nodetool -h $liar repair; do :; done
