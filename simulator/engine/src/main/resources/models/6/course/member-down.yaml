name: member-down
description: An etcd member is reported down. Restore all three members.
start: 2026-11-03T02:10:00Z
duration: 3m

topology:
  nodes:
    - { role: etcd, count: 3, version: 3.5.17 }
    - { role: client }

workloads:
  - name: config
    target: consensus
    open: { rate: 2/s, sessions: 20 }
    keys: { count: 20 }
    mix: { linearizable: 1, write: 1 }
    start: 5s

timeline:
  - id: killed
    cause: killed
    at: [40s, 90s]
    fault: chaos node crash --kind kill --nodes 1/role:etcd
  - id: frozen
    cause: frozen
    at: [40s, 90s]
    fault: chaos node pause --nodes 1/role:etcd
  - id: power
    cause: power
    at: [40s, 90s]
    fault: chaos node crash --kind power --nodes 1/role:etcd

drill:
  level: 2
  title: An etcd member is down
  briefing: >
    You are on call for a three-member etcd cluster that stores service configuration. The cluster
    tolerates the loss of one member. Wait for the page, find out what happened, and restore all
    three members.
  runbook: member-down
  pages: [MemberWithoutLeader]
  missingAlerts: [PodNotReady, NodeNotReady]
  debrief: >
    A three-member cluster with one member down has no redundancy left. Restarting a healthy member
    at that point turns a degraded cluster into an outage, so act only on the member that failed.
  causes:
    - name: killed
      debrief: >
        The etcd process was killed and its unit stayed failed. The host still answered, and
        `systemctl status etcd` showed the failure. The data directory was intact, so starting the
        unit was enough.
    - name: frozen
      debrief: >
        The etcd process was stopped by SIGSTOP. systemd reported the unit as active, but `ps`
        showed the state T, and requests timed out instead of being refused. SIGCONT or a restart
        ends it.
    - name: power
      debrief: >
        The machine lost power. SSH failed and its node exporter was down too, so no command on the
        host or in Kubernetes could help. Only the data center team could power it on. A ticket
        takes minutes, so open it as soon as you have the evidence.
