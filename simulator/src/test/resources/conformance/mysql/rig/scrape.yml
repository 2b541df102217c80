- job_name: mysql
  static_configs:
  - targets: [mysql-0:9104, mysql-1:9104, mysql-2:9104]
  relabel_configs:
  - { source_labels: [__address__], regex: '(.*):.*', target_label: instance }
