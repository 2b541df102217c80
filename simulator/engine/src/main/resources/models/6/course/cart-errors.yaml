name: cart-errors
description: The catalog works, but customers get errors after they sign in.
base: online-shop.yaml

timeline:
  - cause: database-address
    at: [2m, 3m]
    fault: chaos service configure --service cart --set DB_HOST=postgres-old --wrong address --dependency postgres
  - { cause: database-address, at: [2m, 4m], benign: true, fault: chaos service release --service catalog --version v2.2.0 }
  - { cause: buried-timeout, at: [2m, 2m30s], fault: chaos service configure --service web --set AUTH_TIMEOUT=1ms }
  - { cause: buried-timeout, at: [2m50s, 3m10s], benign: true, fault: chaos service release --service web --version v2.2.0 }
  - { cause: buried-timeout, at: [2m, 4m], benign: true, fault: chaos service release --service catalog --version v2.2.0 }
  - { cause: service-selector, at: [2m, 3m], fault: chaos kube break --object deployment/cart --with wrong-selector }
  - { cause: service-selector, at: [2m, 4m], benign: true, fault: chaos service release --service web --version v2.2.0 }
  - { cause: buried-release, at: [2m, 2m30s], fault: chaos service release --service auth --version v2.2.0 --fail 60% }
  - cause: buried-release
    at: [2m50s, 3m10s]
    benign: true
    fault: chaos service configure --service auth --set LOG_LEVEL=debug
  - { cause: buried-release, at: [2m, 4m], benign: true, fault: chaos service release --service web --version v2.2.0 }

drill:
  level: 1
  title: Customers cannot open their carts
  briefing: >
    You are on call for shop.example.com, which runs in the Kubernetes namespace shop. The ingress
    passes requests to web, which calls catalog, auth, cart and orders. Teams deploy all day. Wait for
    the page, claim the cause for its workload, and restore the shop.
  runbook: shop-triage
  pages: [ErrorBudgetBurn, LatencyBudgetBurn, ProbeFailing]
  warnings: [HostConntrackHigh, HostFileDescriptorsHigh]
  debrief: >
    Withdraw the change that explains the error in the log, which is not always the latest one. `kubectl
    rollout history --revision N` prints each template, with its settings; a change to a Service leaves no
    revision. A second `kubectl rollout undo` only reverses the first.
  stakeholders:
    - from: Database team
      kind: wrong-lead
      text: Carts are stored in PostgreSQL. My guess is a lock on their table.
  causes:
    - name: database-address
      debrief: >
        A new revision of cart set `DB_HOST` to a server that refuses connections. The other clients of
        PostgreSQL had no errors, which cleared the database. The probe of cart makes no query, so the
        rollout finished.
    - name: buried-timeout
      debrief: >
        A revision of web set `AUTH_TIMEOUT` to 1 ms, and a harmless release followed it. A plain
        `kubectl rollout undo` withdrew only that release. `kubectl set env deployment/web
        AUTH_TIMEOUT-` or an undo with `--to-revision` removed the setting.
    - name: service-selector
      debrief: >
        Someone changed the selector of the Service cart to a label that no pod has. The pods were ready
        and idle, and the Service had no endpoints. A Service has no revisions, so the repair was to
        patch its selector or apply its manifest.
    - name: buried-release
      debrief: >
        A release of auth threw exceptions, and its team then raised `LOG_LEVEL` to investigate. A plain
        `kubectl rollout undo` withdrew only that variable. The repair was the previous image, with
        `--to-revision` or `kubectl set image`.
