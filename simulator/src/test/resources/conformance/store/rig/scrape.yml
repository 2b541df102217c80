- job_name: store
  static_configs:
  - targets: [store-0:7070, store-1:7070, store-2:7070, store-3:7070]
  relabel_configs:
  - { source_labels: [__address__], regex: '(.*):.*', target_label: instance }
