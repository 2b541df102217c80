- job_name: etcd
  file_sd_configs: [{ files: [/etc/etcd-targets.yml] }]
  relabel_configs: &host
    - { source_labels: [__address__], regex: '(.*):\d+', target_label: instance }
- job_name: certificates
  file_sd_configs: [{ files: [/etc/certificate-targets.yml] }]
  relabel_configs: *host
- job_name: client
  static_configs: [{ targets: ['bastion:8080'] }]
