# The jobs of a Sidekiq worker. Their class is named after the worker's service.
# Source: yabeda-rb/yabeda-sidekiq, sidekiq.rb and server_middleware.rb; discourse/prometheus_exporter,
# sidekiq_collector.rb.
#
# The size and latency of queues are left out: by default the workers report them, so they disappear
# when all workers are down.
- { name: sidekiq_jobs_executed_total, signal: message_duration, labels: &yabeda { queue: "${queue}", worker: "${service}" } }
- { name: sidekiq_jobs_success_total, signal: message_duration, where: { result: success }, labels: *yabeda }
- { name: sidekiq_jobs_failed_total, signal: message_duration, where: { result: failure }, labels: *yabeda }
- name: sidekiq_job_runtime_seconds
  signal: message_duration
  labels: *yabeda
  buckets: [0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30, 60, 120, 300, 1800, 3600, 21600]

# prometheus_exporter, with its default prefix.
- { name: ruby_sidekiq_jobs_total, signal: message_duration, labels: &ruby { queue: "${queue}", job_name: "${service}" } }
- { name: ruby_sidekiq_failed_jobs_total, signal: message_duration, where: { result: failure }, labels: *ruby }
- { name: ruby_sidekiq_job_duration_seconds, signal: message_duration, type: summary, labels: *ruby }
