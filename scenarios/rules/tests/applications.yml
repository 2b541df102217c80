# Unit tests for applications.yml. No series has a history, as at the start of a run.
# Also runs with: promtool test rules applications.yml
rule_files: [../applications.yml]
evaluation_interval: 30s
tests:
- name: 10 % errors page after 3.6 minutes and one of waiting, although they are all the data
  interval: 15s
  input_series:
  - {series: 'nginx_ingress_controller_requests{host="shop", path="/", status="200"}', values: 0+1350x60}
  - {series: 'nginx_ingress_controller_requests{host="shop", path="/", status="502"}', values: 0+150x32 4800x28}
  promql_expr_test:
  - {expr: &pages 'count(ALERTS{alertstate="firing", severity="page"})', eval_time: 4m30s, exp_samples: []}
  - {expr: *pages, eval_time: 5m30s, exp_samples: [{labels: '{}', value: 1}]}
  - {expr: *pages, eval_time: 13m, exp_samples: []}

- name: 2 % errors page after 43 minutes
  interval: 15s
  input_series:
  - {series: 'nginx_ingress_controller_requests{host="shop", path="/", status="200"}', values: 0+1470x200}
  - {series: 'nginx_ingress_controller_requests{host="shop", path="/", status="500"}', values: 0+30x200}
  promql_expr_test:
  - {expr: *pages, eval_time: 43m, exp_samples: []}
  - {expr: *pages, eval_time: 46m, exp_samples: [{labels: '{}', value: 1}]}

- name: a few errors of a quiet service do not alert, although nothing succeeds
  interval: 15s
  input_series:
  - {series: 'nginx_ingress_controller_requests{host="shop", path="/", status="500"}', values: 0+1x5 5x20}
  promql_expr_test:
  - {expr: &any 'count(count_over_time(ALERTS[1h]))', eval_time: 6m, exp_samples: []}

- name: a cache with a low hit ratio does not alert
  interval: 15s
  input_series:
  - {series: 'cache_lookups_total{cache="pages", result="hit"}', values: 0+30x40}
  - {series: 'cache_lookups_total{cache="pages", result="miss"}', values: 0+70x40}
  promql_expr_test:
  - {expr: *any, eval_time: 10m, exp_samples: []}

- name: a failed run alerts until the next one succeeds
  interval: 30s
  input_series:
  - {series: 'job_runs_total{instance="a", job_name="export", result="failure"}', values: 0x4 1x80}
  - {series: 'job_runs_total{instance="a", job_name="export", result="success"}', values: 0x64 1x20}
  promql_expr_test:
  - {expr: &firing 'count(ALERTS{alertstate="firing"})', eval_time: 30m, exp_samples: [{labels: '{}', value: 1}]}
  - {expr: *firing, eval_time: 35m, exp_samples: []}

- name: a job is stale after two intervals, even if its instance is down
  interval: 30s
  input_series:
  - {series: 'job_last_success_timestamp_seconds{job_name="export"}', values: 0x4}
  - {series: 'job_last_duration_seconds{job_name="export"}', values: 20x4}
  - {series: 'job_interval_seconds{job_name="export"}', values: 600x4}
  promql_expr_test:
  - {expr: *firing, eval_time: 21m, exp_samples: []}
  - {expr: *firing, eval_time: 23m, exp_samples: [{labels: '{}', value: 1}]}
