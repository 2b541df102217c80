runbook: low-memory
symptom: a host has little memory left, or the OOM killer acts
alerts: [HostMemoryLow, HostOomKill]
contact: Infrastructure
escalation: "@infra-oncall"
steps:
- do: Find the largest process, on every host that alerts
  why: If the page names no host, query node_memory_MemAvailable_bytes.
  run: ssh $NODE 'ps aux --sort=-%mem | head -5'
  done: { typed: ps aux }
  choose: [an agent, the server]
- do: Stop the agent
  if: an agent
  why: In a drill, claim memory.
  run: ssh $NODE sudo kill $PID
  done: { did: chaos host stop }
- do: Count its watchers, if it is etcd
  if: the server
  why: Each one takes memory and a file descriptor.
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
  why: A restart frees the memory, but the leak starts again. In a drill, claim memory.
  run: escalate application --node $NODE --evidence 'the server leaks memory'
  done: { did: chaos escalate }
- do: Verify that the memory stays available
  run: ssh $NODE free -h
  done: { typed: free }
