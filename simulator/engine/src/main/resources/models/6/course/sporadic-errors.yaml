name: sporadic-errors
description: A part of the requests fails on several pages of the shop.
base: online-shop.yaml

timeline:
  - { id: ahead, cause: set-by-hand, at: [2m, 3m], nodes: 1/role:kubernetes, fault: sudo systemctl stop ntp && sudo date -s '+5 minutes' }
  - { id: behind, cause: large-jump, at: [2m, 3m], fault: chaos time jump --by -2h --nodes 1/role:kubernetes }
  - { id: drift, cause: oscillator, at: [2m, 3m], fault: chaos time drift --rate +30s/min --nodes 1/role:kubernetes }
  - { id: key, cause: signing-key, at: [2m, 150s], fault: chaos service configure --service web --set AUTH_KEY_ID=2026-12 --wrong credential --dependency auth --endpoint 'GET /cart' }
  - { benign: true, at: [185s, 200s], fault: chaos service release --service web --version v2.2.0 }

drill:
  level: 1
  title: Some requests fail, most retries work
  briefing: >
    You are on call for shop.example.com, which runs in the Kubernetes namespace shop, and for its
    database and hosts. The ingress passes requests to web, which calls catalog, auth, cart and orders.
    Teams deploy all day. Customers get errors on several pages, and reloading often helps. Wait for the
    page, then end the errors and keep them from returning.
  runbook: shop-triage
  pages: [ErrorBudgetBurn, LatencyBudgetBurn, ProbeFailing]
  warnings: [HostConntrackHigh, HostFileDescriptorsHigh]
  debrief: >
    The services answered 401 to each other, which users saw as 500. The log of the callee gives the
    reason. A rejected key points to the settings of the caller. A token that is expired or not yet valid
    means that two clocks disagree: then look for the node that the pods in those lines have in common
    (`kubectl get pods -o wide`). Restarting the pods repairs neither.
  stakeholders:
    - from: Network team
      kind: wrong-lead
      text: If retries work, my guess is packet loss on one node.
  causes:
    - name: set-by-hand
      debrief: >
        Someone had stopped ntpd on one worker and set its clock five minutes ahead. Its pods issued
        tokens from the future, and found those of the other nodes expired. Calls within the node worked.
        Restarting ntpd stepped the clock.
    - name: large-jump
      debrief: >
        The clock of one worker had jumped back two hours, as after a restore of a virtual machine. Its
        pods issued tokens that had already expired. ntpd corrects so large an offset only at startup, so
        it had to be restarted.
    - name: oscillator
      debrief: >
        The clock of one worker ran fast, far beyond what ntpd can compensate. Errors began when the
        offset passed the leeway of the tokens, and returned a minute after each step. Only the data
        center team could repair it; draining the node protects users meanwhile.
    - name: signing-key
      debrief: >
        `AUTH_KEY_ID` made web sign the calls of one page with a key that auth does not have. Auth logged
        invalid credentials, and the clocks agreed. A harmless release came after the change, so undoing
        only the latest revision kept it.
