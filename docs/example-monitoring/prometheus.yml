rule_files: ["*-rules.yml"]
alerting:
  alertmanagers:
    - static_configs: [{ targets: ["alertmanager:9093"] }]
scrape_configs:
  - job_name: orders
    static_configs: [{ targets: ["orders:8080"] }]
