name: shop-unreachable
description: Customers cannot open the shop, and its dashboards show no errors.
base: online-shop.yaml

timeline:
  - { cause: expired-certificate, at: [2m, 3m], fault: chaos service certificate --service ingress --expires-in 1s }
  - { cause: expired-certificate, at: [2m, 4m], benign: true, fault: chaos service release --service catalog --version v2.2.0 }
  - { cause: dns-record, at: [2m, 3m], fault: chaos service dns --name shop.example.com }
  - { cause: dns-record, at: [2m, 4m], benign: true, fault: chaos service configure --service orders --set LOG_FORMAT=json }
  - { cause: ingress-selector, at: [2m, 3m], fault: chaos kube break --object deployment/ingress --with wrong-selector }
  - { cause: ingress-selector, at: [2m, 4m], benign: true, fault: chaos service release --service web --version v2.2.0 }
  - { cause: deleted-ingress, at: [2m, 3m], fault: chaos kube break --object deployment/ingress --with deletion }
  - { cause: deleted-ingress, at: [2m, 4m], benign: true, fault: chaos service release --service cart --version v2.2.0 }
  - { cause: ingress-liveness, at: [2m, 3m], fault: chaos kube break --object deployment/ingress --with liveness-probe }
  - { cause: ingress-liveness, at: [2m, 4m], benign: true, fault: chaos service release --service auth --version v2.2.0 }

drill:
  level: 1
  title: Nobody can reach the shop
  briefing: >
    You are on call for shop.example.com, which runs in the Kubernetes namespace shop. The ingress
    passes requests to web, which calls catalog, auth, cart and orders. Teams deploy all day. Wait for
    the page, claim the cause for its workload, and restore the shop.
  runbook: shop-triage
  pages: [ErrorBudgetBurn, LatencyBudgetBurn, ProbeFailing]
  warnings: [HostConntrackHigh, HostFileDescriptorsHigh]
  debrief: >
    A request that never arrives is in no error ratio, so the objectives stayed green and only the probe
    paged. Check in the order in which a client connects: name, connection, certificate, response. One
    `curl` from outside tells which step fails.
  stakeholders:
    - from: Security team
      kind: wrong-lead
      text: Could a flood of requests from bots be overloading the ingress?
  causes:
    - name: expired-certificate
      debrief: >
        A job installed an old certificate in the ingress, and clients refused the handshake once it had
        expired. `curl` and `openssl s_client` showed it. `certbot renew` installed a new one; a restart
        would have loaded the same certificate.
    - name: dns-record
      debrief: >
        The DNS record of the shop was gone, so clients failed as their cached addresses expired. `host`
        answered NXDOMAIN, while the ingress and its certificate were healthy. The record belongs to the
        network team.
    - name: ingress-selector
      debrief: >
        The Service of the ingress selected a label that no pod has, so connections were refused
        although its pods were ready. The repair was to patch the selector or apply the manifest of the
        Service.
    - name: deleted-ingress
      debrief: >
        The Deployment of the ingress had been deleted, so its Service had no endpoints although the
        selector was right. A deleted Deployment has no revisions; the repair was to apply its manifest.
    - name: ingress-liveness
      debrief: >
        A revision of the ingress misspelled the path of its liveness probe, and the kubelet killed each
        healthy container. The outages grew longer with the back-off. The events showed the 404, and the
        repair was to roll back.
