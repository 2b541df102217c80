runbook: slow-disk
symptom: writes wait for the disk of one host
alerts: [EtcdFsyncSlow, EtcdBackendCommitsSlow, HostDiskSaturated]
contact: Infrastructure
escalation: "@infra-oncall"
steps:
- do: Check the latency and the queue of the disk
  run: ssh $NODE iostat -x
  done: { typed: iostat }
- do: Look for other processes in state D
  run: ssh $NODE ps aux
  done: { typed: ps aux }
  choose: [busy process, no process]
- do: Stop the process
  if: busy process
  run: ssh $NODE sudo kill $PID
  done: { did: chaos host stop }
- do: Ask the data center to replace the disk
  if: no process
  why: If the member leads, use etcdctl move-leader to protect users meanwhile.
  run: ssh $NODE iostat -x | escalate datacenter --node $NODE
  done: { did: chaos escalate }
- do: Verify that the alert has resolved
  run: alerts
  done: { resolved: EtcdFsyncSlow }
