lesson: pods
title: Find out why a pod restarts
summary: Read the state of pods in Kubernetes, and compare two revisions of a deployment.
system: ../online-shop.yaml
drill: errors-in-waves
start: 3m
setup:
  - { at: 1m, fault: chaos kube break --object deployment/cart --with memory-limit --amount 96Mi }

steps:
  - title: List the pods
    text: |
      A deployment runs several copies of a service, each in a pod. A healthy pod is `Running`, shows
      `1/1` under READY, and rarely restarts. Only ready pods get requests.

      Type `kubectl get pods`.
    run: kubectl get pods
    explain: '`get` lists the objects of one kind, such as pods, deployments or events. The name of a pod begins with that of its deployment.'
    done: { typed: kubectl get po }
    ask: Which deployment has pods that keep restarting?
    choices:
      - { wrong: web, why: 'Its pods are ready, and show 0 under RESTARTS.' }
      - { right: cart, why: Its pods have a count under RESTARTS. }
      - { wrong: orders, why: 'Its pods are ready, and show 0 under RESTARTS.' }
    then: '`CrashLoopBackOff` means that a pod has failed repeatedly, so Kubernetes waits longer before each new start. It does not say why.'

  - title: Ask why
    text: |
      `kubectl describe pod NAME` shows everything about one pod. Try it on a pod of cart; the Tab key
      completes the name. Look for *Last State*, which says how the previous start ended.
    run: kubectl describe pods -l app=cart | grep -A2 'Last State'
    explain: '`-l app=cart` selects the pods of cart. `|` passes the output to `grep`, which keeps each matching line and the two after it.'
    ask: What is the reason under *Last State*?
    choices:
      - { wrong: CrashLoopBackOff, why: 'That is the present state of a pod that waits. *Last State* is below it.' }
      - { wrong: Error, why: 'That would mean that the program had ended by itself, with a failure.' }
      - { right: OOMKilled, why: 'Its exit code, 137, also says that the process was killed.' }
    then: OOM means out of memory. The process needed more than its limit, so the kernel killed it.

  - title: Compare the revisions
    text: |
      Either the program needs more memory than before, or it is allowed less. Compare what runs now
      with what ran before:

      ```sh
      kubectl rollout history deployment/cart --revision 1
      kubectl rollout history deployment/cart --revision 2
      ```
    run: |
      kubectl rollout history deployment/cart --revision 1
      kubectl rollout history deployment/cart --revision 2
    explain: '*Image* is the version of the program, *Limits* is the most that it may use, and *Environment* has its settings.'
    done: { typed: --revision, printed: 96Mi }
    ask: What has changed?
    choices:
      - { right: The memory limit is lower., why: 'In a drill, that is `claim low-limit cart`.' }
      - { wrong: There is a new version of the program., why: Both revisions have the same image. }
      - { wrong: A health check is different., why: The lines Liveness and Readiness are the same in both. }

  - title: Repair it
    dashboard: services
    text: |
      Deleting the pods would not help, because their replacements get the same limit. Take back the
      change as you did in the last lesson, and `wait` until both pods are ready.
    run: kubectl rollout undo deployment/cart
    explain: A revision includes limits, settings and health checks, so a rollback restores those too.
    done:
      did: chaos kube --object deployment/cart
      promql: min_over_time(kube_deployment_status_replicas_available{deployment="cart"}[75s]) >= 2
    then: |
      Both pods are ready. Use `get` to find what is unhealthy, and `describe` to find out why. If pods
      are missing altogether, `kubectl get events` usually has the reason.
