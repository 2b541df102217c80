runbook: slow-disk
symptom: writes wait for the disk of one host
alerts: [EtcdFsyncSlow, EtcdBackendCommitsSlow, HostDiskSaturated]
contact: Infrastructure
escalation: "@infra-oncall"
steps:
- do: Check the latency and the queue of the disk, on every host that alerts
  why: If the page names no host, query rate(node_disk_io_time_seconds_total[1m]).
  run: ssh $NODE iostat -x
  done: { typed: iostat }
- do: Look for other processes in state D
  run: ssh $NODE ps aux
  done: { typed: ps aux }
  choose: [busy process, no process]
- do: Stop the process
  if: busy process
  why: If the latency stays high afterwards, the disk is failing too. In a drill, claim io-hog.
  run: ssh $NODE sudo kill $PID
  done: { did: chaos host stop }
- do: Ask the data center to replace the disk
  if: no process
  why: If the member leads, use etcdctl move-leader to protect users meanwhile. In a drill, claim disk.
  run: ssh $NODE iostat -x | escalate datacenter --node $NODE
  done: { did: chaos escalate }
- do: Verify that the alert has resolved
  run: alerts
  done: { resolved: EtcdFsyncSlow }
