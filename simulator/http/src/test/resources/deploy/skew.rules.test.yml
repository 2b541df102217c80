# Brief disturbances in the first 30 minutes fire nothing. Then every problem lasts.
rule_files: [../../../../../src/dist/deploy/skew.rules.yml]
tests:
  - interval: 1m
    input_series:
      - {series: 'up{job="skew"}', values: 1x9 0 1x19 0x20}
      - {series: 'skew_journal_writable', values: 1x9 0 1x19 0x20}
      - {series: 'skew_sandbox_lag_seconds_total', values: 0x9 90x20 120+30x20}
      - {series: 'skew_memory_budget_exceeded_total{budget="sandbox"}', values: 0+1x50}
      - {series: 'skew_memory_budget_exceeded_total{budget="total"}', values: 0x40 1x10}
      - {series: 'skew_sandboxes_stored', values: 450x30 451x20}
      - {series: 'skew_sandboxes_limit', values: 500x50}
      - {series: 'skew_cluster_joined{instance="a"}', values: 0 1x29 0x20}
      - {series: 'skew_cluster_unreachable_members{instance="b"}', values: 0x9 1 0x19 1x20}
    promql_expr_test:
      - expr: count_over_time(ALERTS{alertstate="firing"}[30m])
        eval_time: 30m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 50m
        exp_samples:
          - {labels: '{alertname="SkewDown"}', value: 1}
          - {labels: '{alertname="SkewJournalNotWritable"}', value: 1}
          - {labels: '{alertname="SkewBehindRealTime"}', value: 1}
          - {labels: '{alertname="SkewMemoryBudgetExceeded"}', value: 1}
          - {labels: '{alertname="SkewSandboxLimitNear"}', value: 1}
          - {labels: '{alertname="SkewClusterDegraded"}', value: 2}
