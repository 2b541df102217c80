runbook: time-source
symptom: the clocks of many hosts are wrong by the same amount
alerts: [ClockSkewHigh, TimeSourceFalseticker, ChronyWithoutSource]
contact: Infrastructure
escalation: "@infra-oncall"
steps:
- do: List the wrong clocks
  run: promql 'abs(node_time_seconds - timestamp(node_time_seconds)) > 0.1'
  done: { typed: node_time_seconds }
- do: List the sources of one host
  why: In a drill, claim ntp-stopped if chronyd does not run.
  run: ssh $NODE chronyc sources
  done: { typed: chronyc sources }
- do: Compare its source with an independent server
  why: A host that follows a wrong source reports that it is synchronized. A source that is silent or correct does not explain a large offset; in a drill, claim clock-skew if chronyd runs.
  run: ssh $NODE "ntpdate -q $SOURCE; ntpdate -q $OTHER"
  done: { typed: ntpdate -q }
  choose: [wrong or silent, they agree]
- do: Ask the network team to repair the source
  if: wrong or silent
  why: It is faster to replace the source in /etc/chrony/chrony.conf on every host. In a drill, claim time-source.
  run: escalate network --node $NODE --evidence "$SOURCE disagrees with $OTHER"
  done: { did: chaos escalate }
- do: Wait for the repair
  if: wrong or silent
  run: until escalate status | grep resolved; do sleep 30; done
  done: { typed: escalate status }
- do: Restart chronyd on every host
  why: chronyd steps the clock only at startup. Otherwise it slews 5 s a minute.
  run: for n in $HOSTS; do ssh $n sudo systemctl restart chronyd; done
  done: { typed: systemctl restart }
- do: Verify that the alert has resolved
  run: alerts
  done: { resolved: ClockSkewHigh }
