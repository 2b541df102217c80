# Skew's own names, for the signals that the other default presets do not export.
- { name: app_build_info, signal: build_info, labels: { app: "${service}", version: "${version}" } }
- { name: app_config_revision, signal: config_revision, labels: { app: "${service}" } }
- { name: app_requests_queued, signal: request_queued }
- { name: app_workers_busy, signal: worker_busy }
- { name: app_workers_max, signal: worker_max }

- { name: ingress_server_up, signal: ingress_server_up, labels: [backend, server] }

- { name: cache_lookups_total, signal: cache_lookups, labels: [cache, result] }
- { name: cache_entries, signal: cache_entries, labels: [cache] }

- { name: queue_messages, signal: queue_depth, labels: [queue, partition] }
- { name: queue_oldest_message_age_seconds, signal: queue_oldest_age, labels: [queue] }
- { name: queue_messages_published_total, signal: queue_published, labels: [queue] }
- { name: queue_messages_acknowledged_total, signal: queue_acknowledged, labels: [queue] }
- { name: queue_messages_redelivered_total, signal: queue_redelivered, labels: [queue] }
- { name: queue_messages_dead_lettered_total, signal: queue_dead_lettered, labels: [queue] }
- { name: queue_consumers, signal: queue_consumers, labels: [queue] }

# The label is not called job, which is a target label.
- { name: job_runs_total, signal: job_runs, labels: { job_name: "${name}", result: "${result}" } }
- { name: job_running, signal: job_running, labels: &job { job_name: "${name}" } }
- { name: job_last_success_timestamp_seconds, signal: job_last_success, labels: *job }
- { name: job_last_duration_seconds, signal: job_last_duration, labels: *job }
- { name: job_interval_seconds, signal: job_interval, labels: *job }
