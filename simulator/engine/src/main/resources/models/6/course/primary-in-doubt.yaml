name: primary-in-doubt
description: A Patroni cluster does not have exactly one primary. Restore one, with two standbys.
start: 2026-11-20T03:40:00Z
duration: 3m

topology:
  nodes:
    - { role: postgres, count: 3 }
    - { role: etcd, count: 3 }
    - { role: client }

postgres: { routing: proxy }

workloads:
  - name: orders
    target: postgres
    open: { rate: 2/s, sessions: 20 }
    keys: { count: 20 }
    mix: { write: 1 }
    start: 5s

timeline:
  - { id: switchover, benign: true, at: 15s, fault: chaos patroni switchover }
  - id: quorum
    cause: quorum
    at: [60s, 100s]
    fault: chaos node crash --kind kill --nodes 2/role:etcd
  - id: frozen
    cause: frozen
    at: [60s, 100s]
    fault: chaos postgres freeze-patroni
  - id: maintenance
    cause: paused
    benign: true
    at: 45s
    fault: chaos patroni edit-config --set pause=true
  - id: paused
    cause: paused
    at: [60s, 100s]
    fault: chaos postgres kill-postmaster
  - id: firewall
    cause: firewall
    at: [60s, 100s]
    fault: chaos network partition --cause firewall --nodes role:postgres --peers role:etcd
  - id: frozen-etcd
    cause: frozen-etcd
    at: [60s, 100s]
    fault: chaos node pause --nodes 2/role:etcd
  - id: qdisc
    cause: qdisc
    at: [60s, 100s]
    fault: chaos network partition --cause qdisc --nodes role:postgres --peers role:etcd

drill:
  level: 3
  title: Which server is the primary?
  briefing: >
    You are on call for three PostgreSQL servers that Patroni manages, and for its three-member etcd
    cluster. A proxy sends writes to the member that answers `/primary`. Nobody else is working
    tonight. Wait for the page, then return to one primary with two standbys, without losing an
    acknowledged write.
  runbook: postgres-primary
  pages: [PostgresNoPrimary, PostgresTwoPrimaries, PatroniNoLeader, PostgresStandbyNotStreaming]
  missingAlerts:
    - MemberWithoutLeader
    - WriteQuorumFailures
    - PatroniCannotReachEtcd
    - PatroniDown
    - PatroniPaused
    - PostgresDown
    - PostgresSlotInactive
    - PodNotReady
    - StatefulSetMajorityNotReady
  debrief: >
    `patronictl list` shows what etcd last stored, which can differ from what the servers do. Ask
    each of them with `pg_is_in_recovery()`. Repair what keeps Patroni from acting, and let it choose
    the primary: a server that is promoted by hand can become a second one.
  causes:
    - name: quorum
      debrief: >
        Two etcd members were killed. The primary could not renew the leader key and demoted itself,
        while `patronictl list` still named it as the leader. Starting the members was enough. With
        `failsafe_mode`, the primary would have stayed writable.
    - name: frozen
      debrief: >
        Patroni on the primary was stopped, as the state T in `ps` showed. Its key expired and a
        standby was promoted, but nothing demoted the old primary. Only the proxy kept writes away
        from it. Restarting the unit rewound it. After SIGCONT, Patroni demotes its server too, but a
        version before 3.0.3 takes the leader key back, and the new primary's writes are lost.
        A watchdog would have reset the host in time.
    - name: paused
      debrief: >
        The cluster had been left in maintenance mode, as the last line of `patronictl list` showed.
        When PostgreSQL on the primary was killed, Patroni neither restarted it nor failed over.
        `patronictl resume` let it do so.
    - name: firewall
      debrief: >
        etcd was healthy, but firewall rules on every database host kept Patroni from reaching it.
        The primary could not renew the leader key and demoted itself. `patronictl list` on the
        bastion showed no members.
    - name: frozen-etcd
      debrief: >
        Two etcd members were stopped by a signal. Their units were active, but `ps` showed the
        state T. The primary could not renew the leader key and demoted itself. SIGCONT restored the
        quorum.
    - name: qdisc
      debrief: >
        etcd was healthy, but a qdisc on every database host dropped the packets to it, as `tc qdisc
        show` revealed. The primary could not renew the leader key and demoted itself.
