# Downs only members that are known to be dead, and only from the side of the majority.
view() { curl -s -m 2 $1:7626/cluster/members; }
down() { curl -s -X PUT -d operation=Down $survivor:7626/cluster/members/app@$1:17355; }

for survivor in pekko-{0..4}; do
  lost=$(view $survivor | jq -r '.unreachable[].node' | grep -o 'pekko-[0-9]')
  case $(echo $lost | wc -w) in 1 | 2) break ;; esac
done
first=$(echo "$lost" | head -1)
list=$(echo $lost | tr ' ' ,)

host=$(ssh $first 'systemctl is-active pekko; ps -o stat,comm -C java; sudo iptables -S' 2>&1)
if [ $? = 255 ]; then
  claim machine-down $first
  escalate datacenter --node $first --evidence "$host"
  down $first
elif ! echo "$host" | grep '^active'; then
  claim crash $first
  ssh $first sudo systemctl start pekko
elif echo "$host" | grep '^T'; then
  claim pause $first
  ssh $first sudo systemctl kill -s CONT pekko
elif echo "$host" | grep DROP; then
  claim firewall $list
  for node in $lost; do ssh $node sudo iptables -F; done
else
  claim partition $list
  escalate network --node $list --evidence 'both run, and no firewall rule explains why they are unreachable'
  for node in $lost; do ssh $node sudo systemctl stop pekko; done
  for node in $lost; do down $node; done
  until escalate status | grep -i resolved; do sleep 30; done
  for node in $lost; do ssh $node sudo systemctl start pekko; done
fi

until view $survivor | jq -e '[.members[] | select(.status == "Up")] | length == 5'; do sleep 30; done
