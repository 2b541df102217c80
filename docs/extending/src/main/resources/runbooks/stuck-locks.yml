runbook: stuck-locks
symptom: clients cannot acquire locks
alerts: [LocksPilingUp]
contact: Platform
escalation: "@platform-oncall"
steps:
- do: List the held locks
  run: ssh lock-0 lockctl
  done: { typed: lockctl }
