runbook: low-memory
symptom: a host has little memory left, or the OOM killer acts
alerts: [HostMemoryLow, HostOomKill]
contact: Infrastructure
escalation: "@infra-oncall"
steps:
- do: Find the largest process
  run: ssh $NODE 'ps aux --sort=-%mem | head -5'
  done: { typed: ps aux }
  choose: [an agent, the server]
- do: Stop the agent
  if: an agent
  run: ssh $NODE sudo kill $PID
  done: { did: chaos host stop }
- do: Ask the application team for a fixed build
  if: the server
  why: A restart frees the memory, but the leak starts again.
  run: escalate application --node $NODE --evidence 'the server leaks memory'
  done: { did: chaos escalate }
- do: Verify that the memory stays available
  run: ssh $NODE free -h
  done: { typed: free }
