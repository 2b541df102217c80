name: oom-loop
teaches: "a slow leak passes its rollout, and then the replicas reach their memory limit one after another"
description: >
  A release leaks memory. Its pods are ready long enough for the rollout to finish, and are then killed
  one after another. As the back-off grows, there are more and more moments without any pod.
duration: 15m

topology:
  nodes:
    - { role: kubernetes, count: 2 }
    - { role: client }

services:
  graph:
    - name: ingress
      ingress: { host: example.com, routes: [{ path: /, to: web }] }
    - { name: web }

kubernetes:
  objects:
    - { kind: Deployment, metadata: { name: ingress }, spec: { replicas: 2 } }
    - kind: Deployment
      metadata: { name: web }
      spec:
        replicas: 2
        template:
          spec:
            containers:
              - resources: { limits: { memory: 256Mi } }
                readinessProbe: { httpGet: { path: /healthz, port: 8080 }, periodSeconds: 5 }

workloads:
  - { name: users, target: services, start: 2s, open: { rate: 2/s }, mix: { read: 1 } }

timeline:
  - { id: leak, at: 1m, fault: chaos kube break --object deployment/web --with leaking-image --amount 3Mi }

expect:
  - { measure: request-success, comparator: at-least, value: 100%, end: 1m40s }
  - { alert: PodOOMKilled, start: 2m, end: 4m }
  - { alert: PodCrashLooping }
  - { measure: request-success, comparator: at-most, value: 50%, start: 8m }

drill:
  title: Errors that come and go
  briefing: >
    You are on call for a web application that runs on Kubernetes, as the deployments ingress and web.
    Its manifests are in ~/manifests. Find the cause of the page, claim it for a workload, and repair it.
  runbook: broken-rollout
  debrief: >
    The latest release of web leaked memory, and reached its limit about 40 seconds after each start.
    That was long enough for the rollout to succeed. A restart or a higher limit only delays the next
    kill; kubectl rollout undo ends the leak.
