runbook: network-path
symptom: a host answers on the management network, but cannot reach a peer in time
contact: Infrastructure
escalation: "@infra-oncall"
steps:
- do: Check the firewall, the qdisc and the interface of each host that is cut off
  why: A restart changes none of them.
  run: ssh $NODE 'sudo iptables -S; tc qdisc show dev eth0; ip -s link show eth0'
  done: { typed: iptables }
  choose: [DROP rules, netem, interface errors, all clean]
- do: Delete the rules
  if: DROP rules
  why: These hosts need no rules. Elsewhere, delete single ones with -D. In a drill, claim firewall.
  run: ssh $NODE sudo iptables -F
  done: { did: chaos firewall flush }
- do: Delete the qdisc
  if: netem
  why: In a drill, claim qdisc if it drops everything, and delay if it adds latency or limits the rate.
  run: ssh $NODE sudo tc qdisc del dev eth0 root
  done: { did: chaos qdisc delete }
- do: Renegotiate the link
  if: interface errors
  why: If the errors continue, the data center must replace the cable. In a drill, claim message-loss.
  run: ssh $NODE sudo ethtool -r eth0
  done: { did: chaos host reset-nic }
- do: Check the firewalls of its peers
  if: all clean
  why: A rule at either end drops the traffic.
  run: for peer in $PEERS; do ssh $peer sudo iptables -S; done
  done: { typed: iptables -S }
  choose: [rules on peers, peers clean]
- do: Delete their rules
  if: rules on peers
  why: In a drill, claim firewall for those hosts.
  run: for peer in $PEERS; do ssh $peer sudo iptables -F; done
  done: { did: chaos firewall flush }
- do: Send the network team a failing ping
  if: peers clean
  why: In a drill, claim partition.
  run: ssh $NODE ping -c 3 ${PEERS%% *} | escalate network --node $NODE
  done: { did: chaos escalate }
