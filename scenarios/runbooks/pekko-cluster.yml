runbook: pekko-cluster
symptom: the nodes of a Pekko application do not form one cluster
alerts: [PekkoNodeDown, PekkoMembersUnreachable, PekkoSplitBrain, PekkoNodeNotJoined, PekkoTooFewMembers]
contact: Platform
escalation: "@platform-oncall"
steps:
- do: Compare how many members each node sees
  why: A missing node does not answer, and one with 0 has not joined. If the others outnumber the largest count, they form separate clusters.
  run: promql 'pekko_cluster_members_total_count'
  done: { typed: pekko_cluster_members }
  choose: [separate clusters, a node is missing, all answer]
- do: Stop the nodes of the smaller cluster
  if: separate clusters
  why: Each cluster runs its own singletons and entities, and they never merge. Stop the nodes before you repair the network.
  run: for n in $MINORITY; do ssh $n sudo systemctl stop pekko; done
  done: { typed: systemctl stop }
- do: Check the unit of the missing node
  if: a node is missing
  why: A node that has been downed ends its actor system and exits.
  run: ssh $NODE 'systemctl status pekko; journalctl -u pekko -n 20'
  done: { typed: systemctl status }
- do: Kill its process if ps shows it in state T
  if: a node is missing
  why: Do not resume it. The others have taken over its singletons, and it would run them too until it learns that. In a drill, claim pause.
  run: ssh $NODE sudo systemctl kill -s SIGKILL pekko
  done: { typed: KILL }
- do: Find out which nodes cannot reach each other
  why: Each result names a node and a member that it considers unreachable. A node that has not joined has no such series; ping the others from it.
  run: promql 'pekko_cluster_members_reachability == 1'
  done: { typed: reachability }
  choose: [cut off, connected]
- do: If the smaller side stays unreachable, stop its nodes and then down them
  if: cut off
  why: Without a split brain resolver, their shards and singletons move only then. A member that is downed while it runs keeps its singletons.
  run: for n in $MINORITY; do ssh $n sudo systemctl stop pekko && curl -s -X PUT -d operation=Down $HEALTHY:7626/cluster/members/app@$n:17355; done
  done: { typed: operation=Down }
- do: Repair the network
  if: cut off
  run: runbook network-path
  done: { typed: runbook network-path }
- do: Start the stopped nodes
  why: Start a node only once it can reach the others. The first seed node forms a new cluster if no other seed answers.
  run: for n in $STOPPED; do ssh $n sudo systemctl start pekko; done
  done: { typed: systemctl start }
- do: Verify that every node sees all nodes as up
  run: promql 'pekko_cluster_members_up_count'
  done:
    promql: min(pekko_cluster_members_up_count) == count(up{job="pekko"}) and max(pekko_cluster_members_unreachable_count) == 0
