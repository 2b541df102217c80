# With last-write-wins, a node with a large clock offset wins or loses every conflict.
runbook: impossible-timestamps
symptom: logs and records have timestamps in the future or out of order
alerts: [ClockSkewHigh, ClockNotSynchronised, ClockDriftTrending]
contact: Infrastructure
escalation: "@infra-oncall"
steps:
- do: Identify the node with clock skew
  why: The offset reported by the kernel is capped at 0.5s; this query shows the full offset.
  run: promql 'abs(node_time_seconds - timestamp(node_time_seconds)) > 0.1'
  done: { typed: node_time_seconds }
- do: Remove the node from load balancing
  why: With last-write-wins, values with future timestamps cannot be overwritten.
  run: kubectl cordon $NODE
  done: { did: chaos node cordon }
  choose: [last-write-wins, vector clocks]
- do: Check its NTP daemon and peers
  why: In a drill, claim ntp-stopped if the unit is inactive and has not failed, and clock-skew if one step cures the clock.
  run: ssh $NODE 'systemctl is-active ntp; ntpq -p'
  done: { typed: ntpq }
- do: Restart its NTP daemon
  why: The daemon corrects even a large offset when it starts, and then keeps the clock right. The lesson clocks teaches this repair.
  run: ssh $NODE sudo systemctl restart ntp
  done: { typed: systemctl restart }
- do: Step the clock, if the offset remains
  why: The restart is usually enough. A daemon that was started without -g exits if the offset is too large.
  run: ssh $NODE sudo ntpdate -b pool.ntp.org
  done:
    did: chaos time ntp --state sync
    promql: max(abs(node_time_seconds - timestamp(node_time_seconds))) < 0.1
- do: Restart the store process
  if: last-write-wins
  why: >-
    If clients send no timestamps, the process stamps their writes, and never issues a timestamp lower than its last one
    until it restarts. In the lesson clocks, the client stamps them, so it needs no restart. Nor do vector clocks.
    A restart does not change the timestamps that are already stored: they discard newer writes until the real time has passed them.
  run: kubectl delete pod $NODE
  done: { typed: delete pod }
- do: Return the node to load balancing
  run: kubectl uncordon $NODE
  done: { did: chaos node uncordon }
- do: Schedule maintenance of its time source
  why: >-
    If the offset grows again, the clock hardware is faulty (clock-drift; escalate datacenter). If the same
    offset is back at once, the time server is wrong (time-source; escalate network). Step again after the repair.
