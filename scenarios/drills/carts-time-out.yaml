name: carts-time-out
teaches: without a resolver, an unreachable Pekko member keeps its shards; make sure that it is dead before you down it
description: >
  A Pekko cluster without a resolver loses members, and their carts time out.
  Nothing removes an unreachable member, so its shards stay where they are until an operator acts.
start: 2026-11-17T21:40:00Z
duration: 4m

topology:
  nodes:
    - { role: pekko, count: 5 }
    - { role: client }

pekko:
  settings:
    pekko.cluster.downing-provider-class: ""

workloads:
  - name: shoppers
    target: pekko
    open: { rate: 3/s }
    keys: { count: 40 }
    mix: { linearizable: 1, write: 1 }
    route: leader # stands in for a load balancer that avoids unreachable members
    start: 20s

timeline:
  - { id: killed, cause: killed, at: [60s, 90s], fault: "chaos node crash --kind kill --nodes 1/role:pekko" }
  - { id: frozen, cause: frozen, at: [60s, 90s], fault: "chaos node pause --nodes 1/role:pekko" }
  - { id: power, cause: power, at: [60s, 90s], fault: "chaos node crash --kind power --nodes 1/role:pekko" }
  - { id: firewall, cause: firewall, at: [60s, 90s], fault: "chaos network partition --cause firewall --nodes 2/role:pekko" }
  - { id: switch, cause: switch, at: [60s, 90s], fault: "chaos network partition --cause switch --nodes 2/role:pekko" }

expect:
  - { measure: write-availability, comparator: at-least, value: 100%, start: 30s, end: 1m }
  - { measure: write-availability, comparator: at-most, value: 95%, start: 2m }
  - { alert: PekkoMembersUnreachable }
  - { invariant: one-singleton }
  - { invariant: one-entity }

drill:
  level: 3
  noise: false
  title: Some carts time out
  briefing: >
    You are on call for a shop on a Pekko cluster of five nodes, which runs as the unit pekko. Each
    cart lives on one node, and so does the job that sends invoices. The cluster has no split brain
    resolver. Pekko Management answers on port 7626, as in curl pekko-0:7626/cluster/members. Wait
    for the page, then restore service and all five members. No invoice may be sent twice.
  runbook: pekko-cluster
  pages: [PekkoMembersUnreachable]
  warnings: [PekkoSplitBrain]
  debrief: >
    Without a resolver, an unreachable member keeps its shards and singletons until it returns or is
    downed. Down only tells the others to take over. It stops nothing, so a member that is still
    alive then runs the same carts and the same invoicer. Make sure that it is dead before you down it.
  causes:
    - name: killed
      debrief: >
        The JVM was killed, and its unit stayed failed. Starting it was enough: when a new process
        joins from the same address, the cluster downs the former one.
    - name: frozen
      debrief: >
        The JVM was stopped by SIGSTOP, which ps showed as the state T. SIGCONT was safe for as long
        as nobody had downed it. After a Down, it had to be killed instead.
    - name: power
      debrief: >
        The machine lost power, and only the data center could start it again. Downing the member
        moved its shards at once, so users did not have to wait for that ticket.
    - name: firewall
      debrief: >
        Firewall rules cut two members off from the others, and each side saw the other as
        unreachable. Once the rules were gone, the cluster healed without losing a member.
    - name: switch
      debrief: >
        A switch cut two members off from the others, but not from the clients. Stopping those two
        and then downing them restored service while the network team worked. Downing them alive
        would have made two clusters, which never merge.
