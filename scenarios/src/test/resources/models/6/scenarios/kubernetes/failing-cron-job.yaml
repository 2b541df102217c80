name: failing-cron-job
teaches: "a cron job without a deadline can hang and never fail, so alert on the time since its last success"
description: >
  A new image makes a backup hang. Its concurrency policy skips all later runs, so no job ever fails.
  A second cron job crashes, and fails once its retries are used up. Only the missing success shows both.
duration: 16m

topology:
  nodes:
    - { role: kubernetes }

kubernetes:
  objects:
    - { kind: CronJob, metadata: { name: backup }, spec: { schedule: "*/2 * * * *", concurrencyPolicy: Forbid } }
    - { kind: CronJob, metadata: { name: report }, spec: { schedule: "*/2 * * * *", jobTemplate: { spec: { backoffLimit: 2 } } } }

timeline:
  - { at: 1m, for: 12m, fault: chaos kube break --object cronjob/backup --with hanging-image }
  - { at: 1m, for: 12m, fault: chaos kube break --object cronjob/report --with crashing-image }

expect:
  - { metric: 'sum(kube_job_status_failed{job_name=~"backup-.*"})', comparator: equal, value: 0, end: 12m }
  - { metric: 'sum(kube_job_failed{job_name=~"report-.*", condition="true"})', comparator: equal, value: 1, end: 12m }
  - { metric: min(time() - kube_cronjob_status_last_successful_time), comparator: at-least, value: 600, end: 12m }
  - { alert: CronJobNotSucceeding, start: 7m, end: 9m }
  - { metric: max(time() - kube_cronjob_status_last_successful_time), comparator: at-most, value: 150 }
