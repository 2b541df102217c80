# The drill classes that systems share. ClassDefinition describes the format.
- label: partition
  order: 10
  description: the network between nodes is broken
  aliases: [split-brain, network-partition, isolation]
  alerts: [MemberWithoutLeader, ForkDetected, SplitBrainActive, WriteQuorumFailures, MessageLossElevated]
  hint: ask every member who leads (etcdctl endpoint status --cluster), and compare the answers
  repair: >-
    look for a cause on the host (ssh {node} 'sudo iptables -S; tc qdisc show dev eth0'), and remove it as runbook
    network-path shows. If the host is clean, hand it over (escalate network --node {nodes} --evidence 'ping shows it')
- label: delay
  order: 20
  description: high network latency
  aliases: [latency, slow-network, bandwidth]
  alerts: [LatencyHigh, TimeoutEffectivenessLow, WriteQuorumFailures]
  hint: check tail latency between nodes (dashboard message-flow)
  repairAs: partition
- label: message-loss
  order: 30
  description: packet loss
  aliases: [loss, packet-loss, corruption]
  alerts: [MessageLossElevated]
  hint: compare messages sent with messages received (dashboard message-flow)
  repair: >-
    look for a cause on the host (ssh {node} 'sudo iptables -S; tc qdisc show dev eth0; ip -s link'), and remove it as
    runbook network-path shows. If the interface has errors, renegotiate its link (ssh {node} sudo ethtool -r eth0). If the
    host is clean, hand it over (escalate network --node {nodes} --evidence 'ping shows loss')
- label: duplicates
  order: 40
  description: messages are delivered twice
  aliases: [duplication]
  alerts: [LatencyHigh, TimeoutEffectivenessLow, WriteQuorumFailures]
  hint: check for duplicate messages (dashboard message-flow)
  repairAs: partition
- label: reordering
  order: 50
  description: messages arrive out of order
  aliases: [reorder]
  alerts: [LatencyHigh, TimeoutEffectivenessLow, WriteQuorumFailures]
  hint: check retransmissions (dashboard message-flow)
  repairAs: partition
- label: clock-skew
  order: 60
  description: clocks have jumped to a wrong time
  aliases: [clock, skew, ntp, time-jump, leap-second]
  alerts: [ClockSkewHigh, ClockNotSynchronised, ClockDriftTrending]
  hint: compare the clocks of all nodes (dashboard clock-skew, ntpq -p)
  repair: >-
    restart the time daemon, which steps the clock (ssh {node} sudo systemctl restart ntp). On a host with chrony, restart
    that instead (ssh {node} sudo systemctl restart chronyd). A store with last-write-wins also needs a restart if its clock
    was ahead (kubectl delete pod {node}), and loses new writes until the time has passed its stored timestamps
- label: mixed-versions
  order: 70
  description: nodes run different versions
  aliases: [versions, version-skew, deploy]
  alerts: [VersionSkew]
  hint: compare the deployed versions (dashboard truth-health, promql app_info)
  repair: return to one release (kubectl rollout undo statefulset/{service})
- label: lying-node
  order: 80
  description: a Byzantine node sends false data
  aliases: [liar, byzantine, lie]
  alerts: [ByzantineNode]
  hint: check which node its peers accuse of false responses (promql 'sum by (node) (store_accusations_total)')
  repair: >-
    unless its peers have quarantined it, give it an empty volume (kubectl delete pvc/data-{node} pod/{node}), wait until it
    runs again (kubectl wait pod/{node} --for condition=Ready --timeout 2m), and refill it (nodetool -h {node} repair)
- label: crash
  order: 110
  description: a server process has died
  aliases: [down, restart]
  alerts: [MemberWithoutLeader, WriteQuorumFailures, ReplicationStopped]
  hint: check for targets that are down or restarted recently (promql up)
  repair: >-
    find the failed unit (ssh {node} systemctl --failed), and start it (ssh {node} sudo systemctl start UNIT). If Patroni
    runs without its server, end its maintenance mode (patronictl resume)
- label: pause
  order: 120
  description: a process is up but stalled
  aliases: [frozen, gc, hang]
  alerts: [LatencyHigh, TimeoutEffectivenessLow, WriteQuorumFailures]
  hint: check for a process that is running but unresponsive
  repair: find the process in state T (ssh {node} ps aux), and continue it (ssh {node} sudo kill -CONT PID)
- label: slow-node
  order: 130
  description: the CPUs of a machine are slow
  aliases: [cpu]
  alerts: [LatencyHigh, TimeoutEffectivenessLow, WriteQuorumFailures]
  hint: compare CPU usage across nodes
  repair: have the hardware repaired (escalate datacenter --node {nodes} --evidence 'the CPU is slow')
- label: disk
  order: 140
  description: a disk is slow or failing
  aliases: [slow-disk]
  alerts: [LatencyHigh, TimeoutEffectivenessLow, WriteQuorumFailures]
  hint: compare fsync latency across nodes
  repairAs: slow-node
- label: disk-full
  refines: disk
  description: files have used up the space of a disk
  aliases: [full-disk]
  repair: >-
    find the large file that is not the server's data (ssh {node} sudo find /var -type f -size +1G), and its writer
    (ssh {node} sudo lsof FILE). End the writer, if there is one (ssh {node} sudo kill PID), delete the file
    (ssh {node} sudo rm FILE), and start the server if it has stopped
- label: certificate
  order: 143
  description: a certificate has expired
  aliases: [tls, cert, expired-certificate]
  alerts: [EtcdCertificateExpired, IngressCertificateExpired, MemberWithoutLeader]
  hint: search the logs for TLS errors (kubectl logs)
  repair: renew it, for an ingress (certbot renew) or for an etcd member (ssh {node} sudo kubeadm certs renew all)
- label: overload
  order: 150
  description: traffic exceeds the normal load
  aliases: [load]
  alerts: [RetryStorm, LatencyHigh, TimeoutEffectivenessLow]
  hint: compare the request rate with its earlier level (dashboard retry-storm)
  repair: >-
    find where the load begins, as runbook timeout-chain shows, and ask the owner to stop its source
    (escalate application --service {service} --evidence 'the request rate')
- label: slow-service
  order: 160
  description: a service responds slowly
  alerts: [RetryStorm, LatencyHigh, TimeoutEffectivenessLow]
  hint: check latency at each hop of the call chain (dashboard timeouts)
  repair: >-
    hand it to its owner, which is a vendor (escalate vendor --service {service} --evidence 'calls are slow or fail') or your
    application team (escalate application --service {service} --evidence 'calls are slow or fail'). Meanwhile, adjust the timeouts of
    its callers, as runbook dependency-outage shows
- label: failing-service
  order: 170
  description: a service returns errors
  aliases: [errors]
  alerts: [RetryStorm, LatencyHigh, TimeoutEffectivenessLow]
  hint: trace a failed request to the first service that returns an error
  repairAs: slow-service
- label: retry-storm
  order: 180
  description: retries amplify the load
  aliases: [storm, retries]
  alerts: [RetryStorm, LatencyHigh, TimeoutEffectivenessLow]
  hint: compare attempts with requests (dashboard retry-storm)
  repairAs: overload
- label: bad-release
  order: 181
  description: a new version of a service has a defect
  aliases: [release]
  alerts: [ErrorBudgetBurn, ServiceErrorBudgetBurn]
  hint: compare the start of the symptoms with the last rollouts (kubectl rollout history)
  repair: >-
    roll it back (kubectl rollout undo deployment/{service}). If another change has followed the bad one, add --to-revision
    with the last good one from kubectl rollout history deployment/{service}
- label: bad-setting
  order: 182
  description: a changed variable or option of a program is wrong
  aliases: [bad-config, misconfiguration]
  alerts: [ErrorBudgetBurn, DependencyFailing]
  hint: look for a recent change of a variable (kubectl rollout history, kubectl set env --list)
  repairAs: bad-release
- label: dns
  order: 190
  description: a name cannot be resolved
  aliases: [name-resolution]
  alerts: [DependencyFailing, ProbeFailing]
  hint: search the logs of the callers for failed lookups (kubectl logs)
  repair: the network team runs DNS (escalate network --service {service} --evidence 'the name does not resolve')

# Each system that has one of these adds its own aliases, alerts and hint.
- label: connection-leak
  order: 102
  description: a client uses up the database's connections
  repair: lock the leaking account and end its sessions, as runbook mysql-unreachable or runbook postgres-connections shows
- label: long-transaction
  order: 104
  description: an open transaction blocks others
  repair: >-
    end the session that blocks the others, in PostgreSQL by its state
    (psql -h {node} -c "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE state = 'idle in transaction'"). In
    MySQL, follow runbook lock-waits
