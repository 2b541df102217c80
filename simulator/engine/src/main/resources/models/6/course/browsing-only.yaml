name: browsing-only
description: Every checkout fails, while the pages that only read work.
base: online-shop.yaml

timeline:
  - { id: orders, cause: orders-stale, at: [2m, 3m], fault: chaos service stale-address --service orders --dependency postgres && chaos patroni switchover }
  - { id: stock, cause: stock-stale, at: [2m, 3m], fault: chaos service stale-address --service stock --dependency postgres && chaos patroni switchover }
  - { benign: true, cause: no-failover, at: 25s, fault: chaos patroni edit-config --set pause=true }
  - { id: power, cause: no-failover, at: [2m, 3m], fault: chaos node crash --nodes leader --role postgres }
  - { benign: true, cause: no-standby, at: 25s, fault: "chaos patroni edit-config --set synchronous_mode=true,synchronous_mode_strict=true" }
  - { id: standby, cause: no-standby, at: [2m, 3m], fault: chaos node crash --kind kill --nodes follower --role postgres }
  - { benign: true, at: [185s, 200s], fault: chaos service release --service web --version v2.2.0 }

drill:
  level: 1
  title: Browsing works, buying does not
  briefing: >
    You are on call for shop.example.com, which runs in the Kubernetes namespace shop, and for its
    database and hosts. The ingress passes requests to web, which calls catalog, auth, cart and orders.
    Teams deploy all day. Customers can browse and see their carts, but no order is completed. Wait for
    the page, then restore checkout and leave the database with a primary and a standby.
  runbook: shop-triage
  pages: [ErrorBudgetBurn, LatencyBudgetBurn, ProbeFailing]
  warnings: [HostConntrackHigh, HostFileDescriptorsHigh]
  debrief: >
    Any server can answer a read, but a write needs a primary that can commit, so a failure of writes alone
    points to the primary, to its synchronous standby or to the way to it. A failover has three steps, and each can fail: a server is promoted, it can
    commit, and the clients find it. `patronictl list` shows the first two, and the logs of the clients
    show the third.
  stakeholders:
    - from: Developer
      kind: wrong-lead
      text: Buying needs the payment provider, and browsing does not. Could the provider be down?
  causes:
    - name: orders-stale
      debrief: >
        A switchover had succeeded, but the pods of orders kept the address of the former primary and got
        "read-only transaction" errors. Stock had followed the change. Restarting orders made it look up
        the primary again. Limit how long clients cache addresses and keep connections.
    - name: stock-stale
      debrief: >
        A switchover had succeeded, but the pods of stock kept the address of the former primary and got
        "read-only transaction" errors. Orders failed only because it calls stock. Restarting stock made
        it look up the primary again.
    - name: no-failover
      debrief: >
        The primary's machine lost power while Patroni was in maintenance mode, so nothing was promoted.
        `patronictl resume` let the standby take over at once. The data center team then restored the
        machine, and Patroni rewound it as a standby.
    - name: no-standby
      debrief: >
        The cluster required a synchronous standby for each commit, and the only standby had been killed.
        The primary was healthy, and its sessions waited in `SyncRep`. Starting the standby released them.
        Turning off strict mode also works, but risks the commits made meanwhile.
