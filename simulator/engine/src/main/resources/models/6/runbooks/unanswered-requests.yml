runbook: unanswered-requests
symptom: clients time out, but the servers report no errors
alerts: [RequestsUnanswered, HostConntrackHigh, HostFileDescriptorsHigh]
contact: Infrastructure
escalation: "@infra-oncall"
steps:
- do: Look for a limit that is reached
  why: A host that stays below its limit loses no requests. If a member has no leader, use the runbook no-leader.
  run: |
    promql 'node_filefd_allocated / node_filefd_maximum > 0.95'
    promql 'node_nf_conntrack_entries / node_nf_conntrack_entries_limit > 0.95'
    promql 'process_open_fds / process_max_fds > 0.95'
  done: { typed: node_filefd }
  choose: [of a host, of the server, none]
- do: Find the process that holds the files or connections
  if: of a host
  why: For connections, count the processes in the output of ss -tnp.
  run: ssh $NODE sudo lsof -n | awk '{print $1, $2}' | sort | uniq -c | sort -n | tail -3
  done: { typed: lsof }
- do: Stop the process
  if: of a host
  why: Tracked connections take two more minutes to expire. In a drill, claim file-descriptors or conntrack.
  run: ssh $NODE sudo kill $PID
  done: { did: chaos host stop }
- do: Count its watchers, if it is etcd
  if: of the server
  run: promql etcd_debugging_mvcc_watcher_total; kubectl get deployments
  done: { typed: watcher_total }
  choose: [many watchers, few clients]
- do: Scale that client down
  if: many watchers
  why: In a drill, claim watchers.
  run: kubectl scale deployment $CLIENT --replicas=0
  done: { did: chaos etcd stop-clients }
- do: Ask the application team for a fixed build
  if: few clients
  why: In a drill, claim file-descriptors.
  run: escalate application --node $NODE --evidence 'the server leaks descriptors'
  done: { did: chaos escalate }
- do: Check each server for rules that drop its clients
  if: none
  run: runbook network-path
  done: { typed: runbook network-path }
- do: Verify that the alert has resolved
  run: alerts
  done: { resolved: RequestsUnanswered }
