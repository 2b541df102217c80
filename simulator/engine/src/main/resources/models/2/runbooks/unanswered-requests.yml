runbook: unanswered-requests
symptom: clients time out, but the servers report no errors
alerts: [RequestsUnanswered, HostConntrackHigh, HostFileDescriptorsHigh]
contact: Infrastructure
escalation: "@infra-oncall"
steps:
- do: Look for warnings that name a host
  why: If a member has no leader, use the runbook no-leader.
  run: alerts
  done: { typed: alerts }
- do: Read the kernel log of that host
  why: It reports a full connection tracking table and the limit of open files.
  run: ssh $NODE 'sudo dmesg | tail'
  done: { typed: dmesg }
- do: Find the process that holds the files or connections
  run: ssh $NODE ps aux
  done: { typed: ps aux }
- do: Stop the process
  why: Tracked connections take two more minutes to expire.
  run: ssh $NODE sudo kill $PID
  done: { did: chaos host stop }
- do: Verify that the alert has resolved
  run: alerts
  done: { resolved: RequestsUnanswered }
