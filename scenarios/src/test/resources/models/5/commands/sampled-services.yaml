name: sampled-services
duration: 2m
monitoring:
  metrics: [generic, opentelemetry, redis, sidekiq, celery, { preset: kafka, services: [events] }, { preset: sqs, services: [jobs] }, { preset: rabbitmq, services: [mail] }]
topology:
  nodes:
    - { role: service, service: api }
    - { role: service, service: backend }
    - { role: service, service: cache }
    - { role: service, service: events }
    - { role: service, service: jobs }
    - { role: service, service: mail }
    - { role: service, service: worker }
services:
  default: { work: 5ms }
  defaultEdge: { timeout: 1s, retry: { attempts: 1 } }
  graph:
    - name: api
      endpoints:
        - { name: GET /items, calls: [{ to: backend, cachedIn: cache }] }
        - { name: POST /orders, calls: [backend, payments, events, jobs, mail] }
    - { name: backend, concurrency: 8, queue: 20, work: 20ms }
    - { name: cache, work: 200us, cache: { hitRatio: 90%, keys: 1000 } }
    - { name: events, messageQueue: { consumer: worker, partitions: 4, maxLength: 600 } }
    - { name: jobs, messageQueue: { consumer: worker, partitions: 2 } }
    - { name: mail, messageQueue: { consumer: worker, partitions: 2 } }
    - { name: worker }
    - { name: payments, work: 30ms, external: { rateLimit: 300/s } }
  edges: [{ from: api, to: payments, pool: { size: 10, wait: 200ms } }]
workloads: [{ name: users, target: services, start: 2s, open: { rate: 200/s, sample: 10/s } }]
