name: jobs
duration: 10m
topology: { nodes: [{ role: kubernetes, count: 3 }] }
kubernetes:
  namespace: shop
  images:
    - { name: quick, tags: [v1], runs: 3s }
    - { name: slow, tags: [v1], runs: 10m }
    - { name: broken, tags: [v1], runs: 1s, exitCode: 1 }
  objects:
    - apiVersion: batch/v1
      kind: Job
      metadata: { name: batch }
      spec:
        suspend: true
        completions: 3
        parallelism: 2
        template: { spec: { restartPolicy: Never, containers: [{ name: main, image: shop/quick:v1 }] } }
    - apiVersion: batch/v1
      kind: Job
      metadata: { name: retried }
      spec:
        suspend: true
        backoffLimit: 2
        template: { spec: { restartPolicy: Never, containers: [{ name: main, image: shop/broken:v1 }] } }
    - apiVersion: batch/v1
      kind: Job
      metadata: { name: restarted }
      spec:
        suspend: true
        backoffLimit: 2
        template: { spec: { restartPolicy: OnFailure, containers: [{ name: main, image: shop/broken:v1 }] } }
    - apiVersion: batch/v1
      kind: Job
      metadata: { name: late }
      spec:
        suspend: true
        activeDeadlineSeconds: 10
        template: { spec: { restartPolicy: Never, containers: [{ name: main, image: shop/slow:v1 }] } }
    - apiVersion: batch/v1
      kind: Job
      metadata: { name: expiring }
      spec:
        suspend: true
        ttlSecondsAfterFinished: 20
        template: { spec: { restartPolicy: Never, containers: [{ name: main, image: shop/quick:v1 }] } }
    - apiVersion: batch/v1
      kind: CronJob
      metadata: { name: report }
      spec:
        schedule: '* * * * *'
        suspend: true
        successfulJobsHistoryLimit: 1
        jobTemplate:
          spec: { template: { spec: { restartPolicy: Never, containers: [{ name: main, image: shop/quick:v1 }] } } }
    - apiVersion: batch/v1
      kind: CronJob
      metadata: { name: backup }
      spec:
        schedule: '* * * * *'
        suspend: true
        concurrencyPolicy: Forbid
        jobTemplate:
          spec: { template: { spec: { restartPolicy: Never, containers: [{ name: main, image: shop/slow:v1 }] } } }
    - apiVersion: batch/v1
      kind: CronJob
      metadata: { name: refresh }
      spec:
        schedule: '* * * * *'
        suspend: true
        concurrencyPolicy: Replace
        jobTemplate:
          spec: { template: { spec: { restartPolicy: Never, containers: [{ name: main, image: shop/slow:v1 }] } } }
