name: deploy-outage
description: Part of the shop stops working during a busy afternoon of deploys.
base: online-shop.yaml

timeline:
  - { cause: new-quota, at: [2m, 3m], fault: chaos kube break --object deployment/stock --with quota --amount 4 }
  - { cause: new-quota, at: [30s, 60s], benign: true, fault: chaos service release --service web --version v2.2.0 }
  - { cause: forgotten-preview, at: [90s, 2m], fault: chaos kube break --object deployment/cart --with stray-copy --amount 12 }
  - cause: forgotten-preview
    at: [2m20s, 3m]
    benign: true
    fault: kubectl set resources deployment/cart --requests=cpu=750m
  - { cause: forgotten-preview, at: [30s, 60s], benign: true, fault: chaos service release --service mailer --version v2.2.0 }
  - cause: oversized-request
    at: [2m, 3m]
    fault: chaos kube break --object deployment/stock --with memory-request --amount 256Gi
  - { cause: oversized-request, at: [2m, 4m], benign: true, fault: chaos service release --service auth --version v2.2.0 }
  - { cause: unpublished-tag, at: [2m, 3m], fault: chaos kube break --object deployment/cart --with wrong-image }
  - { cause: unpublished-tag, at: [2m, 4m], benign: true, fault: chaos service release --service catalog --version v2.2.0 }

drill:
  level: 1
  title: An outage during routine deploys
  briefing: >
    You are on call for shop.example.com, which runs in the Kubernetes namespace shop. The ingress
    passes requests to web, which calls catalog, auth, cart and orders. Teams deploy all day. Wait for
    the page, claim the cause for its workload, and restore the shop.
  runbook: shop-triage
  pages: [ErrorBudgetBurn, LatencyBudgetBurn, ProbeFailing]
  warnings: [HostConntrackHigh, HostFileDescriptorsHigh]
  debrief: >
    Compare the ready and desired counts in `kubectl get deployments` to find the workload that lacks
    pods. Its events then tell at which step they stop: creation, scheduling or start.
  stakeholders:
    - from: Platform team
      kind: wrong-lead
      text: Could a Kubernetes node have gone down during the deploys?
  causes:
    - name: new-quota
      debrief: >
        A new ResourceQuota allowed fewer pods than the namespace ran. Running pods were not affected,
        but a routine restart of stock removed its pods, and their replacements were refused. Only the
        `FailedCreate` events showed it. A rollback needs new pods too; the repair was to raise or
        delete the quota. Refused pods are retried with a growing delay, which a restart skips.
    - name: forgotten-preview
      debrief: >
        A forgotten deployment, preview, had used up the CPU quota of the namespace. When cart was
        redeployed with a higher request that normally fits, its pods were refused. Deleting preview or
        raising the quota made room. A refused pod does not exist, so `kubectl get pods` did not list it;
        the events of the ReplicaSet did. Refused pods are retried with a growing delay, which a restart skips.
    - name: oversized-request
      debrief: >
        A revision of stock requested 256Gi of memory instead of 256Mi, and the quota refused its pods.
        The quota was right, and no node has that much memory, so the repair was to restore the request.
        A refused pod does not exist, so only the events of the ReplicaSet showed the reason.
    - name: unpublished-tag
      debrief: >
        A revision of cart named a tag that the registry did not have. Its pods stayed in
        `ImagePullBackOff`, and the repair was to roll back.
