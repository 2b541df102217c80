# The metrics of stock exporters, from the source of each release of the repository that an entry names.
# A name of known-metrics.txt is repeated here only if some releases lack it.
#
#   exporter    its title in exporters.yaml
#   images      a regular expression for the images that are built from this source and tagged with its versions
#   releases    the first and the last release that was read
#   covers      a regular expression for the names about which the entry decides
#   open        one for the names among them that depend on the watched system, and so may exist
#   shared      true if applications and other exporters often begin their metrics with the same word
#   additions   how a team adds metrics: the flag, a regular expression for the settings that may
#               have its effect, and whether many teams do
#   absent      names of known-metrics.txt that only such an addition provides
#   flag        the beginning of the flags that turn its collectors on and off
#   collectors  each with its metrics; an optional one is off by default
#   labels      the labels whose values are fixed in the source
#   metrics     the names, with the first release that has them and the first that no longer does

- exporter: node_exporter # prometheus/node_exporter
  images: (prom|prometheus|bitnami\w*)/node-exporter
  releases: { from: '0.16', to: '1.12' }
  covers: node_(boot|context|cpu|disk|entropy|filefd|filesystem|load|memory|network|pressure|procs|systemd|timex|uname).*
  open: node_memory_([A-Z]\w*_bytes|HugePages_\w+|numa_\w+|(active|inactive|wired|user_wired|free|total|cache|buffer|size|laundry|compressed|internal|purgeable|available|process|pinned|swap\w*)_bytes(_total)?|swapped\w+)|node_network_(receive|transmit)_(?!(error|dropp)\w*s_total|drops)\w+_total|node_network_(receive|transmit)_errors_total|node_(load|cpu|memory|disk|network|boot|context)[a-z]\w*
  additions:
    { title: a textfile collector, flag: collector.textfile.directory, setting: collector.textfile }
  flag: collector
  collectors:
    - { name: cpu, metrics: 'node_cpu_(seconds|guest_seconds)_total' }
    - { name: loadavg, metrics: 'node_load\d+' }
    - { name: meminfo, metrics: 'node_memory_(?!numa).*' }
    - { name: diskstats, metrics: 'node_disk_.*' }
    - { name: filesystem, metrics: 'node_filesystem_.*' }
    - { name: timex, metrics: 'node_timex_.*' }
    - { name: hwmon, metrics: 'node_hwmon_.*' }
    - { name: vmstat, metrics: 'node_vmstat_.*' }
    - { name: netstat, metrics: 'node_netstat_.*' }
    - { name: filefd, metrics: 'node_filefd_.*' }
    - { name: pressure, metrics: 'node_pressure_.*' }
    - { name: mdadm, metrics: 'node_md_(disks|disks_required|state|blocks|blocks_synced)' }
    - { name: zfs, metrics: 'node_zfs_(arc_.*|zpool_(state|dataset_.*))' }
    - { name: systemd, metrics: 'node_systemd_.*', optional: true }
    - { name: processes, metrics: 'node_processes_.*', optional: true }
    - { name: ntp, metrics: 'node_ntp_.*', optional: true }
    - { name: supervisord, metrics: 'node_supervisord_.*', optional: true }
    - { name: logind, metrics: 'node_logind_.*', optional: true }
    - { name: mountstats, metrics: 'node_mountstats_.*', optional: true }
    - { name: buddyinfo, metrics: 'node_buddyinfo_.*', optional: true }
    - { name: zoneinfo, metrics: 'node_zoneinfo_.*', optional: true }
    - { name: qdisc, metrics: 'node_qdisc_.*', optional: true }
    - { name: wifi, metrics: 'node_wifi_.*', optional: true }
    - { name: ksmd, metrics: 'node_ksmd_.*', optional: true }
    - { name: interrupts, metrics: 'node_interrupts_total', optional: true }
    - { name: tcpstat, metrics: 'node_tcp_connection_states', optional: true }
    - { name: meminfo_numa, metrics: 'node_memory_numa_.*', optional: true }
  labels:
    - { metric: node_md_disks, name: state, values: [active, failed, spare] }
    - { metric: node_systemd_unit_state, name: state, values: [activating, active, deactivating, failed, inactive] }
    - { metric: node_zfs_zpool_state, name: state, values: [degraded, faulted, offline, online, removed, suspended, unavail] }
  metrics:
    - names: [
        node_cpu_context_switches_total, node_cpu_flags, node_cpu_frequency_avg_hertz, node_cpu_frequency_max_hertz,
        node_cpu_frequency_min_hertz, node_cpu_online, node_cpu_physical_seconds_total, node_cpu_runqueue,
        node_cpu_scaling_frequency_max_hrts, node_cpu_scaling_frequency_min_hrts, node_cpu_temperature_celsius,
        node_network_address_info, node_network_advertised_speed_bytes, node_network_asymmetricpause_advertised,
        node_network_asymmetricpause_supported, node_network_autonegotiate, node_network_autonegotiate_advertised,
        node_network_autonegotiate_supported, node_network_noproto_total, node_network_pause_advertised,
        node_network_pause_supported, node_network_route_info, node_network_routes,
        node_network_supported_port_info, node_network_supported_speed_bytes]

- exporter: cAdvisor # google/cadvisor
  images: (google|cadvisor|google[-_]containers)/cadvisor
  releases: { from: '0.30', to: '0.60' }
  covers: container_.*
  open: container_(swap_(usage|limit)_bytes|scrape_error|accelerator_.*)
  metrics:
    - since: '0.31'
      names: [container_memory_mapped_file]
    - since: '0.32'
      names: [container_file_descriptors, container_processes]
    - since: '0.33'
      names: [container_network_tcp6_usage_total, container_network_udp6_usage_total]
    - since: '0.34'
      names: [container_sockets, container_threads, container_threads_max]
    - since: '0.36'
      names: [container_network_advance_tcp_stats_total, container_ulimits_soft]
    - since: '0.37'
      names: [
        container_hugetlb_failcnt, container_hugetlb_max_usage_bytes, container_hugetlb_usage_bytes,
        container_llc_occupancy_bytes, container_memory_bandwidth_bytes, container_memory_bandwidth_local_bytes,
        container_perf_events_scaling_ratio, container_perf_events_total,
        container_perf_uncore_events_scaling_ratio, container_perf_uncore_events_total, container_referenced_bytes]
    - since: '0.38'
      names: [container_memory_numa_pages]
    - since: '0.39'
      names: [container_blkio_device_usage_total, container_memory_migrate]
    - since: '0.40'
      names: [container_oom_events_total]
    - since: '0.48'
      names: [container_memory_kernel_usage]
    - since: '0.50'
      names: [
        container_cpu_load_d_average_10s, container_memory_total_active_file_bytes,
        container_memory_total_inactive_file_bytes]
    - since: '0.52'
      names: [
        container_pressure_cpu_stalled_seconds_total, container_pressure_cpu_waiting_seconds_total,
        container_pressure_io_stalled_seconds_total, container_pressure_io_waiting_seconds_total,
        container_pressure_memory_stalled_seconds_total, container_pressure_memory_waiting_seconds_total]
    - since: '0.54'
      names: [container_health_state]
    - since: '0.55'
      names: [
        container_cpu_cfs_burst_periods_total, container_cpu_cfs_burst_seconds_total,
        container_fs_io_cost_indebt_seconds_total, container_fs_io_cost_indelay_seconds_total,
        container_fs_io_cost_usage_seconds_total, container_fs_io_cost_wait_seconds_total]
    - since: '0.57'
      names: [
        container_creation_time_seconds, container_memory_events_high_total, container_memory_events_max_total]
    - since: '0.60'
      names: [
        container_memory_file_dirty_bytes, container_memory_file_writeback_bytes, container_memory_pgscan_total,
        container_memory_pgsteal_total, container_memory_workingset_refault_anon_total,
        container_memory_workingset_refault_file_total]

- exporter: kube-state-metrics # kubernetes/kube-state-metrics
  images: (kube-state-metrics|coreos|bitnami\w*)/kube-state-metrics
  releases: { from: '1.3', to: '2.20' }
  covers: kube_(certificatesigningrequest|clusterrole|clusterrolebinding|configmap|cronjob|daemonset|deployment|endpoint|endpointslice|horizontalpodautoscaler|ingress|ingressclass|job|lease|limitrange|namespace|networkpolicy|node|persistentvolume|persistentvolumeclaim|pod|poddisruptionbudget|replicaset|replicationcontroller|resourcequota|role|rolebinding|secret|service|serviceaccount|statefulset|storageclass|volumeattachment)_.*
  open: kube_pod_(resource|windows)_.*
  metrics:
    - removed: '1.4'
      names: [
        kube_node_status_allocatable_nvidia_gpu_cards, kube_node_status_capacity_nvidia_gpu_cards,
        kube_pod_container_resource_limits_nvidia_gpu_devices,
        kube_pod_container_resource_requests_nvidia_gpu_devices]
    - since: '1.4'
      names: [
        kube_node_status_allocatable, kube_node_status_capacity, kube_pod_container_resource_limits,
        kube_pod_container_resource_requests, kube_pod_status_scheduled_time]
    - since: '1.5'
      names: [
        kube_pod_container_status_last_terminated_reason, kube_poddisruptionbudget_created,
        kube_poddisruptionbudget_status_current_healthy, kube_poddisruptionbudget_status_desired_healthy,
        kube_poddisruptionbudget_status_expected_pods, kube_poddisruptionbudget_status_observed_generation,
        kube_poddisruptionbudget_status_pod_disruptions_allowed, kube_replicaset_owner,
        kube_service_spec_external_ip, kube_service_status_load_balancer_ingress,
        kube_statefulset_status_current_revision, kube_statefulset_status_update_revision]
    - since: '1.6'
      names: [
        kube_certificatesigningrequest_cert_length, kube_certificatesigningrequest_condition,
        kube_certificatesigningrequest_created, kube_certificatesigningrequest_labels, kube_ingress_created,
        kube_ingress_info, kube_ingress_labels, kube_ingress_metadata_resource_version, kube_job_owner,
        kube_persistentvolume_capacity_bytes, kube_persistentvolumeclaim_access_mode, kube_replicaset_labels]
    - since: '1.7'
      names: [
        kube_certificatesigningrequest_annotations, kube_configmap_annotations, kube_cronjob_annotations,
        kube_daemonset_annotations, kube_deployment_annotations, kube_endpoint_annotations,
        kube_ingress_annotations, kube_ingress_path, kube_job_annotations, kube_node_annotations,
        kube_persistentvolume_annotations, kube_persistentvolumeclaim_annotations, kube_pod_init_container_info,
        kube_pod_init_container_resource_limits, kube_pod_init_container_status_last_terminated_reason,
        kube_pod_init_container_status_ready, kube_pod_init_container_status_restarts_total,
        kube_pod_init_container_status_running, kube_pod_init_container_status_terminated,
        kube_pod_init_container_status_terminated_reason, kube_pod_init_container_status_waiting,
        kube_pod_init_container_status_waiting_reason, kube_poddisruptionbudget_annotations,
        kube_replicaset_annotations, kube_resourcequota_annotations, kube_secret_annotations,
        kube_service_annotations, kube_statefulset_annotations, kube_storageclass_created, kube_storageclass_info,
        kube_storageclass_labels]
    - since: '1.7'
      removed: '1.8'
      names: [kube_limitrange_annotations, kube_replicationcontroller_annotations]
    - since: '1.8'
      names: [kube_ingress_tls, kube_node_role, kube_pod_restart_policy, kube_pod_status_unschedulable]
    - since: '1.9'
      names: [
        kube_deployment_status_condition, kube_namespace_status_condition, kube_networkpolicy_created,
        kube_networkpolicy_labels, kube_networkpolicy_spec_egress_rules, kube_networkpolicy_spec_ingress_rules,
        kube_persistentvolumeclaim_status_condition, kube_volumeattachment_created, kube_volumeattachment_info,
        kube_volumeattachment_labels, kube_volumeattachment_spec_source_persistentvolume,
        kube_volumeattachment_status_attached, kube_volumeattachment_status_attachment_metadata]
    - since: '2.0'
      names: [
        kube_daemonset_status_observed_generation, kube_daemonset_status_updated_number_scheduled,
        kube_horizontalpodautoscaler_labels, kube_horizontalpodautoscaler_metadata_generation,
        kube_horizontalpodautoscaler_spec_max_replicas, kube_horizontalpodautoscaler_spec_min_replicas,
        kube_horizontalpodautoscaler_spec_target_metric, kube_horizontalpodautoscaler_status_condition,
        kube_horizontalpodautoscaler_status_current_replicas, kube_horizontalpodautoscaler_status_desired_replicas,
        kube_lease_owner, kube_lease_renew_time, kube_persistentvolume_claim_ref, kube_pod_container_state_started,
        kube_pod_deletion_timestamp, kube_pod_init_container_resource_requests, kube_pod_overhead_cpu_cores,
        kube_pod_overhead_memory_bytes, kube_pod_runtimeclass_name_info, kube_pod_status_reason,
        kube_replicationcontroller_owner]
    - since: '2.0'
      removed: '2.3'
      names: [
        kube_pod_init_container_resource_limits_ephemeral_storage_bytes,
        kube_pod_init_container_resource_limits_storage_bytes,
        kube_pod_init_container_resource_requests_ephemeral_storage_bytes,
        kube_pod_init_container_resource_requests_storage_bytes]
    - since: '2.1'
      names: [kube_cronjob_metadata_resource_version]
    - since: '2.2'
      names: [
        kube_cronjob_spec_failed_job_history_limit, kube_cronjob_spec_successful_job_history_limit,
        kube_deployment_status_replicas_ready, kube_horizontalpodautoscaler_annotations,
        kube_networkpolicy_annotations, kube_pod_annotations, kube_statefulset_status_replicas_available,
        kube_storageclass_annotations]
    - since: '2.3'
      names: [
        kube_configmap_labels, kube_endpoint_ports, kube_horizontalpodautoscaler_info,
        kube_poddisruptionbudget_labels]
    - since: '2.4'
      names: [kube_pod_nodeselectors]
    - since: '2.5'
      names: [
        kube_cronjob_status_last_successful_time, kube_persistentvolume_created, kube_persistentvolumeclaim_created,
        kube_pod_ips]
    - since: '2.6'
      names: [
        kube_clusterrole_annotations, kube_clusterrole_created, kube_clusterrole_info, kube_clusterrole_labels,
        kube_clusterrole_metadata_resource_version, kube_clusterrolebinding_annotations,
        kube_clusterrolebinding_created, kube_clusterrolebinding_info, kube_clusterrolebinding_labels,
        kube_clusterrolebinding_metadata_resource_version, kube_endpoint_address,
        kube_horizontalpodautoscaler_status_target_metric, kube_pod_tolerations, kube_role_annotations,
        kube_role_created, kube_role_info, kube_role_labels, kube_role_metadata_resource_version,
        kube_rolebinding_annotations, kube_rolebinding_created, kube_rolebinding_info, kube_rolebinding_labels,
        kube_rolebinding_metadata_resource_version, kube_serviceaccount_annotations, kube_serviceaccount_created,
        kube_serviceaccount_deleted, kube_serviceaccount_image_pull_secret, kube_serviceaccount_info,
        kube_serviceaccount_labels, kube_serviceaccount_secret]
    - since: '2.7'
      names: [
        kube_ingressclass_annotations, kube_ingressclass_created, kube_ingressclass_info, kube_ingressclass_labels,
        kube_node_deletion_timestamp, kube_pod_container_status_last_terminated_exitcode,
        kube_statefulset_persistentvolumeclaim_retention_policy]
    - since: '2.8'
      names: [
        kube_endpointslice_annotations, kube_endpointslice_created, kube_endpointslice_endpoints,
        kube_endpointslice_info, kube_endpointslice_labels, kube_endpointslice_ports,
        kube_pod_status_container_ready_time, kube_pod_status_qos_class, kube_pod_status_ready_time]
    - since: '2.9'
      names: [kube_statefulset_ordinals_start]
    - since: '2.10'
      names: [
        kube_endpointslice_endpoints_hints, kube_persistentvolume_deletion_timestamp,
        kube_persistentvolumeclaim_deletion_timestamp, kube_pod_service_account, kube_pod_status_initialized_time,
        kube_resourcequota_labels]
    - since: '2.11'
      names: [
        kube_node_status_addresses, kube_persistentvolume_csi_attributes, kube_pod_scheduler, kube_secret_owner]
    - since: '2.12'
      names: [kube_pod_container_status_last_terminated_timestamp]
    - since: '2.13'
      names: [kube_persistentvolume_volume_mode]
    - since: '2.14'
      names: [kube_job_status_suspended]
    - since: '2.17'
      names: [
        kube_daemonset_deletion_timestamp, kube_deployment_deletion_timestamp, kube_horizontalpodautoscaler_created,
        kube_horizontalpodautoscaler_deletion_timestamp, kube_pod_status_unscheduled_time,
        kube_poddisruptionbudget_deletion_timestamp, kube_service_deletion_timestamp,
        kube_statefulset_deletion_timestamp]
    - since: '2.18'
      names: [
        kube_deployment_owner, kube_deployment_status_terminating_replicas, kube_job_status_ready,
        kube_replicaset_status_terminating_replicas]
    - since: '2.19'
      names: [kube_cronjob_schedule_invalid]
    - since: '2.20'
      names: [
        kube_horizontalpodautoscaler_spec_behavior_scale_down_tolerance,
        kube_horizontalpodautoscaler_spec_behavior_scale_up_tolerance, kube_node_spec_pod_cidrs,
        kube_persistentvolume_access_mode, kube_pod_init_container_state_started,
        kube_pod_init_container_status_last_terminated_exitcode,
        kube_pod_init_container_status_last_terminated_timestamp, kube_pod_resourceclaim_info,
        kube_pod_status_disruption_reason]

- exporter: the blackbox exporter # prometheus/blackbox_exporter
  images: (prom|prometheus|bitnami\w*)/blackbox-exporter
  releases: { from: '0.12', to: '0.28' }
  covers: probe_.*
  shared: true
  metrics:
    - since: '0.13'
      names: [probe_dns_serial, probe_icmp_duration_seconds]
    - since: '0.14'
      names: [probe_http_last_modified_timestamp_seconds]
    - since: '0.16'
      names: [probe_http_uncompressed_body_length, probe_tls_version_info]
    - since: '0.17'
      names: [probe_ip_addr_hash, probe_ssl_last_chain_expiry_timestamp_seconds]
    - since: '0.18'
      names: [probe_dns_duration_seconds, probe_icmp_reply_hop_limit, probe_ssl_last_chain_info]
    - since: '0.20'
      names: [probe_grpc_duration_seconds, probe_grpc_healthcheck_response, probe_grpc_ssl, probe_grpc_status_code]
    - since: '0.23'
      names: [probe_dns_query_succeeded]
    - since: '0.26'
      names: [probe_expect_info, probe_tls_cipher_info]
    - since: '0.27'
      names: [probe_failed_due_to_cel]
    - since: '0.28'
      names: [probe_failed_due_to_bytes]

- exporter: Alertmanager # prometheus/alertmanager
  images: (prom|prometheus|bitnami\w*)/alertmanager
  releases: { from: '0.15', to: '0.34' }
  covers: alertmanager_(alerts?|cluster|config|notifications?|silences?)_.*
  metrics:
    - names: [
        alertmanager_alerts_invalid_total, alertmanager_alerts_received_total, alertmanager_cluster_failed_peers,
        alertmanager_cluster_health_score, alertmanager_cluster_members, alertmanager_cluster_messages_pruned_total,
        alertmanager_cluster_messages_queued, alertmanager_cluster_messages_received_size_total,
        alertmanager_cluster_messages_received_total, alertmanager_cluster_messages_sent_size_total,
        alertmanager_cluster_messages_sent_total, alertmanager_cluster_peers_joined_total,
        alertmanager_cluster_peers_left_total, alertmanager_cluster_peers_update_total,
        alertmanager_cluster_reconnections_failed_total, alertmanager_cluster_reconnections_total,
        alertmanager_config_hash, alertmanager_config_last_reload_success_timestamp_seconds,
        alertmanager_config_last_reload_successful, alertmanager_notification_latency_seconds,
        alertmanager_notification_latency_seconds_bucket, alertmanager_notification_latency_seconds_count,
        alertmanager_notification_latency_seconds_sum, alertmanager_notifications_failed_total,
        alertmanager_notifications_total, alertmanager_silences_gc_duration_seconds,
        alertmanager_silences_gc_duration_seconds_count, alertmanager_silences_gc_duration_seconds_sum,
        alertmanager_silences_gossip_messages_propagated_total, alertmanager_silences_queries_total,
        alertmanager_silences_query_duration_seconds, alertmanager_silences_query_duration_seconds_bucket,
        alertmanager_silences_query_duration_seconds_count, alertmanager_silences_query_duration_seconds_sum,
        alertmanager_silences_query_errors_total, alertmanager_silences_snapshot_duration_seconds,
        alertmanager_silences_snapshot_duration_seconds_count, alertmanager_silences_snapshot_duration_seconds_sum,
        alertmanager_silences_snapshot_size_bytes]
    - since: '0.16'
      names: [alertmanager_cluster_refresh_join_failed_total, alertmanager_cluster_refresh_join_total]
    - since: '0.18'
      names: [
        alertmanager_cluster_alive_messages_total, alertmanager_cluster_peer_info,
        alertmanager_cluster_pings_seconds, alertmanager_cluster_pings_seconds_bucket,
        alertmanager_cluster_pings_seconds_count, alertmanager_cluster_pings_seconds_sum]
    - since: '0.19'
      names: [alertmanager_cluster_enabled]
    - since: '0.22'
      names: [alertmanager_notification_requests_failed_total, alertmanager_notification_requests_total]
    - since: '0.26'
      names: [alertmanager_silences_maintenance_errors_total, alertmanager_silences_maintenance_total]
    - since: '0.27'
      names: [alertmanager_notifications_suppressed_total]
    - since: '0.30'
      names: [
        alertmanager_alerts_subscriber_channel_writes_total, alertmanager_cluster_peer_name_conflicts_total,
        alertmanager_silences_gc_errors_total, alertmanager_silences_matcher_compile_errors_total,
        alertmanager_silences_matcher_index_size, alertmanager_silences_query_silences_scanned_total,
        alertmanager_silences_query_silences_skipped_total, alertmanager_silences_state_size,
        alertmanager_silences_version_index_size]
    - since: '0.31'
      names: [alertmanager_alerts_limited_total, alertmanager_alerts_per_alert_limit]

- exporter: Prometheus # prometheus/prometheus
  images: (prom|prometheus|bitnami\w*)/prometheus
  releases: { from: '2.15', to: '3.14' }
  covers: prometheus_(config|engine|notifications?|remote_storage|rules?|sd|targets?|tsdb)_.*
  open: prometheus_(tsdb_(wal_.*|out_of_order_w[ab]l_.*|clean_start)|sd_kubernetes_.*)
  metrics:
    - names: [
        prometheus_config_last_reload_success_timestamp_seconds, prometheus_config_last_reload_successful,
        prometheus_engine_queries, prometheus_engine_queries_concurrent_max,
        prometheus_engine_query_duration_seconds, prometheus_engine_query_duration_seconds_count,
        prometheus_engine_query_duration_seconds_sum, prometheus_notifications_alertmanagers_discovered,
        prometheus_notifications_dropped_total, prometheus_notifications_errors_total,
        prometheus_notifications_latency_seconds, prometheus_notifications_latency_seconds_count,
        prometheus_notifications_latency_seconds_sum, prometheus_notifications_queue_capacity,
        prometheus_notifications_queue_length, prometheus_notifications_sent_total,
        prometheus_remote_storage_enqueue_retries_total, prometheus_remote_storage_highest_timestamp_in_seconds,
        prometheus_remote_storage_queue_highest_sent_timestamp_seconds, prometheus_remote_storage_samples_in_total,
        prometheus_remote_storage_sent_batch_duration_seconds,
        prometheus_remote_storage_sent_batch_duration_seconds_bucket,
        prometheus_remote_storage_sent_batch_duration_seconds_count,
        prometheus_remote_storage_sent_batch_duration_seconds_sum, prometheus_remote_storage_shard_capacity,
        prometheus_remote_storage_shards, prometheus_remote_storage_shards_desired,
        prometheus_remote_storage_shards_max, prometheus_remote_storage_shards_min,
        prometheus_remote_storage_string_interner_zero_reference_releases_total,
        prometheus_rule_evaluation_duration_seconds, prometheus_rule_evaluation_duration_seconds_count,
        prometheus_rule_evaluation_duration_seconds_sum, prometheus_rule_evaluation_failures_total,
        prometheus_rule_evaluations_total, prometheus_rule_group_duration_seconds,
        prometheus_rule_group_duration_seconds_count, prometheus_rule_group_duration_seconds_sum,
        prometheus_rule_group_interval_seconds, prometheus_rule_group_iterations_missed_total,
        prometheus_rule_group_iterations_total, prometheus_rule_group_last_duration_seconds,
        prometheus_rule_group_last_evaluation_timestamp_seconds, prometheus_rule_group_rules,
        prometheus_sd_consul_rpc_duration_seconds, prometheus_sd_consul_rpc_duration_seconds_count,
        prometheus_sd_consul_rpc_duration_seconds_sum, prometheus_sd_consul_rpc_failures_total,
        prometheus_sd_discovered_targets, prometheus_sd_dns_lookup_failures_total, prometheus_sd_dns_lookups_total,
        prometheus_sd_failed_configs, prometheus_sd_file_mtime_seconds, prometheus_sd_file_read_errors_total,
        prometheus_sd_file_scan_duration_seconds, prometheus_sd_file_scan_duration_seconds_count,
        prometheus_sd_file_scan_duration_seconds_sum, prometheus_sd_kubernetes,
        prometheus_sd_received_updates_total, prometheus_sd_refresh_duration_seconds,
        prometheus_sd_refresh_duration_seconds_count, prometheus_sd_refresh_duration_seconds_sum,
        prometheus_sd_refresh_failures_total, prometheus_sd_updates_delayed_total, prometheus_sd_updates_total,
        prometheus_target_interval_length_seconds, prometheus_target_interval_length_seconds_count,
        prometheus_target_interval_length_seconds_sum, prometheus_target_reload_length_seconds,
        prometheus_target_reload_length_seconds_count, prometheus_target_reload_length_seconds_sum,
        prometheus_target_scrape_pool_reloads_failed_total, prometheus_target_scrape_pool_reloads_total,
        prometheus_target_scrape_pool_sync_total, prometheus_target_scrape_pools_failed_total,
        prometheus_target_scrape_pools_total, prometheus_target_scrapes_cache_flush_forced_total,
        prometheus_target_scrapes_exceeded_sample_limit_total,
        prometheus_target_scrapes_sample_duplicate_timestamp_total,
        prometheus_target_scrapes_sample_out_of_bounds_total, prometheus_target_scrapes_sample_out_of_order_total,
        prometheus_target_sync_length_seconds, prometheus_target_sync_length_seconds_count,
        prometheus_target_sync_length_seconds_sum, prometheus_tsdb_blocks_loaded,
        prometheus_tsdb_checkpoint_creations_failed_total, prometheus_tsdb_checkpoint_creations_total,
        prometheus_tsdb_checkpoint_deletions_failed_total, prometheus_tsdb_checkpoint_deletions_total,
        prometheus_tsdb_compaction_chunk_range_seconds, prometheus_tsdb_compaction_chunk_range_seconds_bucket,
        prometheus_tsdb_compaction_chunk_range_seconds_count, prometheus_tsdb_compaction_chunk_range_seconds_sum,
        prometheus_tsdb_compaction_chunk_samples, prometheus_tsdb_compaction_chunk_samples_bucket,
        prometheus_tsdb_compaction_chunk_samples_count, prometheus_tsdb_compaction_chunk_samples_sum,
        prometheus_tsdb_compaction_chunk_size_bytes, prometheus_tsdb_compaction_chunk_size_bytes_bucket,
        prometheus_tsdb_compaction_chunk_size_bytes_count, prometheus_tsdb_compaction_chunk_size_bytes_sum,
        prometheus_tsdb_compaction_duration_seconds, prometheus_tsdb_compaction_duration_seconds_bucket,
        prometheus_tsdb_compaction_duration_seconds_count, prometheus_tsdb_compaction_duration_seconds_sum,
        prometheus_tsdb_compaction_populating_block, prometheus_tsdb_compactions_failed_total,
        prometheus_tsdb_compactions_skipped_total, prometheus_tsdb_compactions_total,
        prometheus_tsdb_compactions_triggered_total, prometheus_tsdb_head_active_appenders,
        prometheus_tsdb_head_chunks, prometheus_tsdb_head_chunks_created_total,
        prometheus_tsdb_head_chunks_removed_total, prometheus_tsdb_head_gc_duration_seconds,
        prometheus_tsdb_head_gc_duration_seconds_count, prometheus_tsdb_head_gc_duration_seconds_sum,
        prometheus_tsdb_head_max_time, prometheus_tsdb_head_max_time_seconds, prometheus_tsdb_head_min_time,
        prometheus_tsdb_head_min_time_seconds, prometheus_tsdb_head_samples_appended_total,
        prometheus_tsdb_head_series, prometheus_tsdb_head_series_created_total,
        prometheus_tsdb_head_series_not_found_total, prometheus_tsdb_head_series_removed_total,
        prometheus_tsdb_head_truncations_failed_total, prometheus_tsdb_head_truncations_total,
        prometheus_tsdb_lowest_timestamp, prometheus_tsdb_lowest_timestamp_seconds,
        prometheus_tsdb_reloads_failures_total, prometheus_tsdb_reloads_total,
        prometheus_tsdb_retention_limit_bytes, prometheus_tsdb_size_retentions_total,
        prometheus_tsdb_storage_blocks_bytes, prometheus_tsdb_symbol_table_size_bytes,
        prometheus_tsdb_time_retentions_total, prometheus_tsdb_tombstone_cleanup_seconds,
        prometheus_tsdb_tombstone_cleanup_seconds_bucket, prometheus_tsdb_tombstone_cleanup_seconds_count,
        prometheus_tsdb_tombstone_cleanup_seconds_sum, prometheus_tsdb_vertical_compactions_total]
    - removed: '3.2'
      names: [prometheus_remote_storage_remote_read_queries]
    - removed: '2.23'
      names: [
        prometheus_remote_storage_dropped_samples_total, prometheus_remote_storage_failed_samples_total,
        prometheus_remote_storage_pending_samples, prometheus_remote_storage_retried_samples_total,
        prometheus_remote_storage_sent_bytes_total, prometheus_remote_storage_succeeded_samples_total]
    - since: '2.16'
      names: [
        prometheus_engine_query_log_enabled, prometheus_engine_query_log_failures_total,
        prometheus_target_metadata_cache_bytes, prometheus_target_metadata_cache_entries]
    - since: '2.17'
      names: [prometheus_tsdb_isolation_high_watermark, prometheus_tsdb_isolation_low_watermark]
    - since: '2.19'
      names: [
        prometheus_tsdb_mmap_chunk_corruptions_total, prometheus_tsdb_out_of_bound_samples_total,
        prometheus_tsdb_out_of_order_samples_total]
    - since: '2.19'
      removed: '2.20'
      names: [prometheus_remote_storage_remote_read_queries_total]
    - since: '2.20'
      removed: '3.2'
      names: [
        prometheus_remote_storage_read_queries_total, prometheus_remote_storage_read_request_duration_seconds,
        prometheus_remote_storage_read_request_duration_seconds_bucket,
        prometheus_remote_storage_read_request_duration_seconds_count,
        prometheus_remote_storage_read_request_duration_seconds_sum]
    - since: '2.21'
      names: [
        prometheus_target_scrape_pool_exceeded_target_limit_total, prometheus_target_scrape_pool_target_limit,
        prometheus_target_scrape_pool_targets]
    - since: '2.22'
      names: [prometheus_rule_group_last_evaluation_samples, prometheus_tsdb_data_replay_duration_seconds]
    - since: '2.23'
      names: [
        prometheus_remote_storage_max_samples_per_send, prometheus_remote_storage_metadata_bytes_total,
        prometheus_remote_storage_metadata_failed_total, prometheus_remote_storage_metadata_retried_total,
        prometheus_remote_storage_metadata_total, prometheus_remote_storage_samples_dropped_total,
        prometheus_remote_storage_samples_failed_total, prometheus_remote_storage_samples_pending,
        prometheus_remote_storage_samples_retried_total, prometheus_remote_storage_samples_total]
    - since: '2.23'
      removed: '2.27'
      names: [prometheus_remote_storage_samples_bytes_total]
    - since: '2.26'
      names: [
        prometheus_target_scrapes_exemplar_out_of_order_total, prometheus_tsdb_exemplar_out_of_order_exemplars_total]
    - since: '2.26'
      removed: '2.27'
      names: [prometheus_tsdb_out_of_order_exemplars_total]
    - since: '2.27'
      names: [
        prometheus_remote_storage_bytes_total, prometheus_remote_storage_exemplars_dropped_total,
        prometheus_remote_storage_exemplars_failed_total, prometheus_remote_storage_exemplars_in_total,
        prometheus_remote_storage_exemplars_pending, prometheus_remote_storage_exemplars_retried_total,
        prometheus_remote_storage_exemplars_total, prometheus_target_scrape_pool_exceeded_label_limits_total,
        prometheus_tsdb_exemplar_exemplars_appended_total, prometheus_tsdb_exemplar_exemplars_in_storage,
        prometheus_tsdb_exemplar_last_exemplars_timestamp_seconds,
        prometheus_tsdb_exemplar_series_with_exemplars_in_storage]
    - since: '2.28'
      names: [prometheus_target_scrapes_exceeded_body_size_limit_total, prometheus_target_sync_failed_total]
    - since: '2.29'
      names: [
        prometheus_sd_kuma_fetch_duration_seconds, prometheus_sd_kuma_fetch_duration_seconds_count,
        prometheus_sd_kuma_fetch_duration_seconds_sum, prometheus_sd_kuma_fetch_failures_total,
        prometheus_sd_kuma_fetch_skipped_updates_total, prometheus_tsdb_exemplar_max_exemplars]
    - since: '2.30'
      names: [prometheus_tsdb_snapshot_replay_error_total]
    - since: '2.33'
      names: [prometheus_tsdb_chunk_write_queue_operations_total]
    - since: '2.34'
      names: [prometheus_sd_http_failures_total]
    - since: '2.35'
      names: [prometheus_sd_azure_failures_total]
    - since: '2.36'
      names: [prometheus_sd_linode_failures_total]
    - since: '2.37'
      names: [prometheus_sd_nomad_failures_total]
    - since: '2.39'
      names: [
        prometheus_tsdb_head_out_of_order_samples_appended_total, prometheus_tsdb_sample_ooo_delta,
        prometheus_tsdb_sample_ooo_delta_bucket, prometheus_tsdb_sample_ooo_delta_count,
        prometheus_tsdb_sample_ooo_delta_sum, prometheus_tsdb_too_old_samples_total]
    - since: '2.40'
      names: [
        prometheus_remote_storage_histograms_dropped_total, prometheus_remote_storage_histograms_failed_total,
        prometheus_remote_storage_histograms_in_total, prometheus_remote_storage_histograms_pending,
        prometheus_remote_storage_histograms_retried_total, prometheus_remote_storage_histograms_total]
    - since: '2.41'
      names: [prometheus_sd_file_watcher_errors_total]
    - since: '2.43'
      names: [prometheus_tsdb_head_chunks_storage_size_bytes]
    - since: '2.44'
      names: [prometheus_engine_query_samples_total]
    - since: '2.45'
      names: [prometheus_target_scrapes_exceeded_native_histogram_bucket_limit_total]
    - since: '2.47'
      names: [prometheus_tsdb_mmap_chunks_total]
    - since: '2.49'
      names: [prometheus_sd_azure_cache_hit_total, prometheus_tsdb_retention_limit_seconds]
    - since: '2.53'
      names: [prometheus_rule_group_last_restore_duration_seconds]
    - since: '2.54'
      names: [prometheus_target_scrape_pool_symboltable_items]
    - since: '3.1'
      names: [prometheus_rule_group_last_rule_duration_sum_seconds]
    - since: '3.4'
      names: [prometheus_tsdb_wbl_replay_unknown_refs_total]
    - since: '3.6'
      names: [prometheus_tsdb_head_stale_series]
    - since: '3.7'
      names: [prometheus_remote_storage_queue_highest_timestamp_seconds]
    - since: '3.9'
      names: [
        prometheus_engine_query_duration_histogram_seconds,
        prometheus_engine_query_duration_histogram_seconds_bucket,
        prometheus_engine_query_duration_histogram_seconds_count,
        prometheus_engine_query_duration_histogram_seconds_sum, prometheus_notifications_latency_histogram_seconds,
        prometheus_notifications_latency_histogram_seconds_bucket,
        prometheus_notifications_latency_histogram_seconds_count,
        prometheus_notifications_latency_histogram_seconds_sum,
        prometheus_rule_evaluation_duration_histogram_seconds,
        prometheus_rule_evaluation_duration_histogram_seconds_bucket,
        prometheus_rule_evaluation_duration_histogram_seconds_count,
        prometheus_rule_evaluation_duration_histogram_seconds_sum, prometheus_rule_group_duration_histogram_seconds,
        prometheus_rule_group_duration_histogram_seconds_bucket,
        prometheus_rule_group_duration_histogram_seconds_count,
        prometheus_rule_group_duration_histogram_seconds_sum, prometheus_sd_refresh_duration_histogram_seconds,
        prometheus_sd_refresh_duration_histogram_seconds_bucket,
        prometheus_sd_refresh_duration_histogram_seconds_count,
        prometheus_sd_refresh_duration_histogram_seconds_sum, prometheus_target_interval_length_histogram_seconds,
        prometheus_target_interval_length_histogram_seconds_bucket,
        prometheus_target_interval_length_histogram_seconds_count,
        prometheus_target_interval_length_histogram_seconds_sum, prometheus_target_sync_length_histogram_seconds,
        prometheus_target_sync_length_histogram_seconds_bucket,
        prometheus_target_sync_length_histogram_seconds_count, prometheus_target_sync_length_histogram_seconds_sum]
    - since: '3.10'
      names: [
        prometheus_target_scrape_duration_seconds, prometheus_target_scrape_duration_seconds_bucket,
        prometheus_target_scrape_duration_seconds_count, prometheus_target_scrape_duration_seconds_sum,
        prometheus_tsdb_stale_series_compaction_duration_seconds,
        prometheus_tsdb_stale_series_compaction_duration_seconds_bucket,
        prometheus_tsdb_stale_series_compaction_duration_seconds_count,
        prometheus_tsdb_stale_series_compaction_duration_seconds_sum,
        prometheus_tsdb_stale_series_compactions_failed_total,
        prometheus_tsdb_stale_series_compactions_triggered_total]
    - since: '3.11'
      names: [prometheus_sd_last_update_timestamp_seconds, prometheus_tsdb_retention_limit_percentage]
    - since: '3.13'
      names: [prometheus_engine_query_samples_read_total]
    - since: '3.14'
      names: [
        prometheus_tsdb_head_native_histogram_buckets, prometheus_tsdb_head_native_histogram_series,
        prometheus_tsdb_selected_series_compaction_duration_seconds,
        prometheus_tsdb_selected_series_compaction_duration_seconds_bucket,
        prometheus_tsdb_selected_series_compaction_duration_seconds_count,
        prometheus_tsdb_selected_series_compaction_duration_seconds_sum,
        prometheus_tsdb_selected_series_compactions_failed_total,
        prometheus_tsdb_selected_series_compactions_triggered_total]

- exporter: postgres_exporter # prometheus-community/postgres_exporter
  images: (prometheuscommunity|wrouesnel|bitnami\w*)/postgres.exporter
  releases: { from: '0.5', to: '0.20' }
  covers: pg_.*
  open: pg_(settings_.*|static|exporter_.*|stat_database_(conflicts_confl_.*|checksum_.*)|stat_replication_(reply_time|(?!.*_(seconds|bytes)$)\w*(lsn|location|_lag))|stat_archiver_(last_\w+_time|stats_reset))
  shared: true
  additions:
    { title: a custom query, flag: extend.query-path, setting: query.path|env_file|envFrom, usual: true }
  absent: [pg_replication_lag]
  flag: collector
  collectors:
    - { name: database_wraparound, metrics: 'pg_database_wraparound_.*', optional: true }
    - { name: postmaster, metrics: 'pg_postmaster_.*', optional: true }
    - { name: process_idle, metrics: 'pg_process_idle_.*', optional: true }
    - { name: stat_activity_autovacuum, metrics: 'pg_stat_activity_autovacuum_.*', optional: true }
    - { name: stat_checkpointer, metrics: 'pg_stat_checkpointer_.*', optional: true }
    - { name: stat_statements, metrics: 'pg_stat_statements_.*', optional: true }
    - { name: stat_wal_receiver, metrics: 'pg_stat_wal_receiver_.*', optional: true }
    - { name: statio_user_indexes, metrics: 'pg_statio_user_indexes_.*', optional: true }
    - { name: long_running_transactions, metrics: 'pg_long_running_transactions.*', optional: true }
  metrics:
    - names: [
        pg_stat_database_blk_read_time, pg_stat_database_blk_write_time, pg_stat_database_stats_reset,
        pg_stat_database_temp_bytes, pg_stat_database_temp_files, pg_stat_replication_pg_wal_lsn_diff,
        pg_stat_replication_pg_xlog_location_diff]
    - removed: '0.13'
      names: [
        pg_stat_database_active_time, pg_stat_database_idle_in_transaction_time, pg_stat_database_session_time,
        pg_stat_database_sessions, pg_stat_database_sessions_abandoned, pg_stat_database_sessions_fatal,
        pg_stat_database_sessions_killed]
    - removed: '0.11'
      names: [pg_stat_bgwriter_stats_reset]
    - since: '0.6'
      names: [pg_stat_replication_pg_current_wal_lsn_bytes]
    - since: '0.8'
      names: [pg_stat_archiver_archived_count, pg_stat_archiver_failed_count, pg_stat_archiver_last_archive_age]
    - since: '0.9'
      names: [pg_replication_slots_active, pg_replication_slots_pg_wal_lsn_diff]
    - since: '0.11'
      names: [
        pg_database_size_bytes, pg_scrape_collector_duration_seconds, pg_scrape_collector_success,
        pg_stat_bgwriter_buffers_alloc_total, pg_stat_bgwriter_buffers_backend_fsync_total,
        pg_stat_bgwriter_buffers_backend_total, pg_stat_bgwriter_buffers_checkpoint_total,
        pg_stat_bgwriter_buffers_clean_total, pg_stat_bgwriter_checkpoint_sync_time_total,
        pg_stat_bgwriter_checkpoint_write_time_total, pg_stat_bgwriter_checkpoints_req_total,
        pg_stat_bgwriter_checkpoints_timed_total, pg_stat_bgwriter_maxwritten_clean_total,
        pg_stat_bgwriter_stats_reset_total]
    - since: '0.12'
      removed: '0.13'
      names: [
        pg_replication_slot_confirmed_flush_lsn, pg_replication_slot_current_wal_lsn, pg_replication_slot_is_active]
    - since: '0.13'
      names: [
        pg_postmaster_start_time_seconds, pg_process_idle_seconds, pg_replication_is_replica,
        pg_replication_lag_seconds, pg_stat_statements_block_read_seconds_total,
        pg_stat_statements_block_write_seconds_total, pg_stat_statements_calls_total, pg_stat_statements_rows_total,
        pg_stat_statements_seconds_total, pg_stat_user_tables_analyze_count, pg_stat_user_tables_autoanalyze_count,
        pg_stat_user_tables_autovacuum_count, pg_stat_user_tables_idx_scan, pg_stat_user_tables_idx_tup_fetch,
        pg_stat_user_tables_last_analyze, pg_stat_user_tables_last_autoanalyze, pg_stat_user_tables_last_autovacuum,
        pg_stat_user_tables_last_vacuum, pg_stat_user_tables_n_dead_tup, pg_stat_user_tables_n_live_tup,
        pg_stat_user_tables_n_mod_since_analyze, pg_stat_user_tables_n_tup_del, pg_stat_user_tables_n_tup_hot_upd,
        pg_stat_user_tables_n_tup_ins, pg_stat_user_tables_n_tup_upd, pg_stat_user_tables_seq_scan,
        pg_stat_user_tables_seq_tup_read, pg_stat_user_tables_vacuum_count, pg_statio_user_tables_heap_blocks_hit,
        pg_statio_user_tables_heap_blocks_read, pg_statio_user_tables_idx_blocks_hit,
        pg_statio_user_tables_idx_blocks_read, pg_statio_user_tables_tidx_blocks_hit,
        pg_statio_user_tables_tidx_blocks_read, pg_statio_user_tables_toast_blocks_hit,
        pg_statio_user_tables_toast_blocks_read]
    - since: '0.13'
      removed: '0.20'
      names: [
        pg_replication_slot_slot_confirmed_flush_lsn, pg_replication_slot_slot_current_wal_lsn,
        pg_replication_slot_slot_is_active]
    - since: '0.14'
      names: [
        pg_database_wraparound_age_datfrozenxid_seconds, pg_database_wraparound_age_datminmxid_seconds,
        pg_long_running_transactions, pg_long_running_transactions_oldest_timestamp_seconds,
        pg_stat_activity_autovacuum_timestamp_seconds, pg_stat_wal_receiver_flushed_lsn,
        pg_stat_wal_receiver_last_msg_receipt_time, pg_stat_wal_receiver_last_msg_send_time,
        pg_stat_wal_receiver_latest_end_lsn, pg_stat_wal_receiver_latest_end_time,
        pg_stat_wal_receiver_receive_start_lsn, pg_stat_wal_receiver_receive_start_tli,
        pg_stat_wal_receiver_received_tli, pg_stat_wal_receiver_upstream_node,
        pg_statio_user_indexes_idx_blks_hit_total, pg_statio_user_indexes_idx_blks_read_total, pg_wal_segments,
        pg_wal_size_bytes, pg_xlog_location_bytes]
    - since: '0.14'
      removed: '0.18'
      names: [pg_stat_user_tables_size_bytes]
    - since: '0.16'
      names: [pg_database_connection_limit, pg_roles_connection_limit, pg_stat_database_active_time_seconds_total]
    - since: '0.16'
      removed: '0.20'
      names: [pg_replication_slot_safe_wal_size_bytes, pg_replication_slot_wal_status]
    - since: '0.17'
      names: [
        pg_replication_last_replay_seconds, pg_stat_checkpointer_buffers_written_total,
        pg_stat_checkpointer_num_requested_total, pg_stat_checkpointer_num_timed_total,
        pg_stat_checkpointer_restartpoints_done_total, pg_stat_checkpointer_restartpoints_req_total,
        pg_stat_checkpointer_restartpoints_timed_total, pg_stat_checkpointer_stats_reset_total,
        pg_stat_checkpointer_sync_time_total, pg_stat_checkpointer_write_time_total]
    - since: '0.18'
      names: [
        pg_buffercache_summary_buffers_dirty, pg_buffercache_summary_buffers_pinned,
        pg_buffercache_summary_buffers_unused, pg_buffercache_summary_buffers_used,
        pg_buffercache_summary_usagecount_avg, pg_stat_progress_vacuum_heap_blks,
        pg_stat_progress_vacuum_heap_blks_scanned, pg_stat_progress_vacuum_heap_blks_vacuumed,
        pg_stat_progress_vacuum_index_vacuums, pg_stat_progress_vacuum_max_dead_tuples,
        pg_stat_progress_vacuum_num_dead_tuples, pg_stat_progress_vacuum_phase, pg_stat_statements_query_id,
        pg_stat_user_tables_index_size_bytes, pg_stat_user_tables_table_size_bytes]
    - since: '0.20'
      names: [
        pg_replication_slots_pg_xlog_location_diff, pg_replication_slots_safe_wal_size_bytes,
        pg_replication_slots_slot_confirmed_flush_lsn, pg_replication_slots_slot_current_wal_lsn,
        pg_replication_slots_slot_is_active, pg_replication_slots_wal_status]

- exporter: mysqld_exporter # prometheus/mysqld_exporter
  images: (prom|prometheus|bitnami\w*)/mysqld-exporter
  releases: { from: '0.11', to: '0.20' }
  covers: mysql_.*
  open: mysql_(global_status_(?!(com|handler|innodb_rows|innodb_buffer_pool_pages|connection_errors)_|(aborted_\w+|bytes_\w+|connections|queries|questions|slow_queries|threads_\w+|uptime)_total$).*|(binlog|engine|exporter|galera|global_variables|heartbeat|info_schema|instance|mysql|perf_schema|slave_hosts|slave_status|sys|transaction|version)_.*)
  shared: true
  flag: collect
  collectors:
    - { name: binlog_size, metrics: 'mysql_binlog_.*', optional: true }
    - { name: engine_innodb_status, metrics: 'mysql_engine_innodb_.*', optional: true }
    - { name: heartbeat, metrics: 'mysql_heartbeat_.*', optional: true }
    - { name: auto_increment.columns, metrics: 'mysql_info_schema_auto_increment_.*', optional: true }
    - { name: info_schema.innodb_metrics, metrics: 'mysql_info_schema_innodb_metrics_.*', optional: true }
    - { name: info_schema.processlist, metrics: 'mysql_info_schema_processlist_.*', optional: true }
    - { name: perf_schema.eventsstatements, metrics: 'mysql_perf_schema_events_statements_(?!sum_).*', optional: true }
  metrics:
    - names: [mysql_global_status_connection_errors_total]

- exporter: redis_exporter # oliver006/redis_exporter
  images: (oliver006|bitnami\w*|opstree)/redis.exporter
  releases: { from: '1.0', to: '1.88' }
  covers: redis_.*
  open: redis_(cluster|config|exporter|sentinel|master_last_io|master_sync)_.*|redis_slave_(repl_offset|priority)|redis_(commands_latencies|latency_percentiles)_usec.*
  shared: true
  metrics:
    - names: [
        redis_allocator_active_bytes, redis_allocator_allocated_bytes, redis_allocator_resident_bytes,
        redis_aof_base_size_bytes, redis_aof_buffer_length, redis_aof_current_rewrite_duration_sec,
        redis_aof_current_size_bytes, redis_aof_delayed_fsync, redis_aof_enabled, redis_aof_last_bgrewrite_status,
        redis_aof_last_cow_size_bytes, redis_aof_last_rewrite_duration_sec, redis_aof_last_write_status,
        redis_aof_pending_bio_fsync, redis_aof_pending_rewrite, redis_aof_rewrite_buffer_length,
        redis_aof_rewrite_in_progress, redis_aof_rewrite_scheduled, redis_blocked_clients,
        redis_client_biggest_input_buf, redis_client_longest_output_list, redis_commands_duration_seconds_total,
        redis_commands_processed_total, redis_commands_total, redis_connected_clients,
        redis_connected_slave_lag_seconds, redis_connected_slave_offset_bytes, redis_connected_slaves,
        redis_connections_received_total, redis_cpu_sys_children_seconds_total, redis_cpu_sys_seconds_total,
        redis_cpu_user_children_seconds_total, redis_cpu_user_seconds_total, redis_db_avg_ttl_seconds,
        redis_db_keys, redis_db_keys_expiring, redis_evicted_keys_total, redis_expired_keys_total,
        redis_instance_info, redis_key_size, redis_key_value, redis_keyspace_hits_total,
        redis_keyspace_misses_total, redis_last_slow_execution_duration_seconds, redis_latency_spike_last,
        redis_latest_fork_seconds, redis_latest_fork_usec, redis_loading_dump_file, redis_master_link_up,
        redis_master_repl_offset, redis_memory_used_bytes, redis_memory_used_lua_bytes,
        redis_memory_used_peak_bytes, redis_memory_used_rss_bytes, redis_net_input_bytes_total,
        redis_net_output_bytes_total, redis_process_id, redis_pubsub_channels, redis_pubsub_patterns,
        redis_rdb_bgsave_in_progress, redis_rdb_changes_since_last_save, redis_rdb_current_bgsave_duration_sec,
        redis_rdb_last_bgsave_duration_sec, redis_rdb_last_bgsave_status, redis_rdb_last_cow_size_bytes,
        redis_rdb_last_save_timestamp_seconds, redis_rejected_connections_total, redis_replication_backlog_bytes,
        redis_script_values, redis_slave_info, redis_slowlog_last_id, redis_slowlog_length,
        redis_start_time_seconds, redis_target_scrape_request_errors_total, redis_total_system_memory,
        redis_total_system_memory_bytes, redis_up, redis_uptime_in_seconds]
    - removed: '1.64'
      names: [redis_connected_clients_details]
    - removed: '1.2'
      names: [redis_latency_spike_timestamp_seconds]
    - removed: '1.1'
      names: [
        redis_aof_size_bytes, redis_avg_item_size_bytes, redis_cpus_total, redis_heap_released_bytes,
        redis_heap_size_bytes, redis_http_transport, redis_in_memory_size_bytes, redis_max_heap_size_bytes,
        redis_mem_alloc_bytes, redis_num_collections_total, redis_num_hooks_total, redis_num_objects_total,
        redis_num_points_total, redis_pointer_size_bytes, redis_threads_total]
    - since: '1.1'
      names: [
        redis_tile38_aof_size_bytes, redis_tile38_avg_item_size_bytes, redis_tile38_cpus_total,
        redis_tile38_heap_released_bytes, redis_tile38_heap_size_bytes, redis_tile38_http_transport,
        redis_tile38_in_memory_size_bytes, redis_tile38_max_heap_size_bytes, redis_tile38_mem_alloc_bytes,
        redis_tile38_num_collections_total, redis_tile38_num_hooks_total, redis_tile38_num_objects_total,
        redis_tile38_num_points_total, redis_tile38_pointer_size_bytes, redis_tile38_read_only,
        redis_tile38_threads_total]
    - since: '1.2'
      names: [redis_latency_spike_duration_seconds]
    - since: '1.3'
      names: [redis_client_recent_max_input_buffer_bytes, redis_client_recent_max_output_buffer_bytes]
    - since: '1.4'
      names: [
        redis_active_defrag_running, redis_allocator_frag_bytes, redis_allocator_frag_ratio,
        redis_allocator_rss_bytes, redis_allocator_rss_ratio, redis_current_client_thread, redis_defrag_hits,
        redis_defrag_key_hits, redis_defrag_key_misses, redis_defrag_misses, redis_expired_time_cap_reached_total,
        redis_lazyfree_pending_objects, redis_long_lock_waits_total, redis_mem_clients_normal,
        redis_mem_clients_slaves, redis_mem_fragmentation_bytes, redis_mem_fragmentation_ratio,
        redis_mem_not_counted_for_eviction_bytes, redis_memory_used_dataset_bytes, redis_memory_used_overhead_bytes,
        redis_memory_used_scripts_bytes, redis_memory_used_startup_bytes, redis_migrate_cached_sockets_total,
        redis_module_fork_in_progress, redis_module_fork_last_cow_size, redis_repl_backlog_first_byte_offset,
        redis_repl_backlog_history_bytes, redis_repl_backlog_is_active, redis_replica_partial_resync_accepted,
        redis_replica_partial_resync_denied, redis_replica_resyncs_full, redis_second_repl_offset,
        redis_server_threads_total, redis_slave_expires_tracked_keys, redis_tracking_clients]
    - since: '1.10'
      names: [
        redis_maxmemory_policy, redis_memory_max_fragmentation_reservation_bytes,
        redis_memory_max_fragmentation_reservation_desired_bytes, redis_memory_max_reservation_bytes,
        redis_memory_max_reservation_desired_bytes]
    - since: '1.11'
      names: [
        redis_address, redis_sentinels, redis_slaves, redis_status, redis_stream_group_consumer_idle_seconds,
        redis_stream_group_consumer_messages_pending, redis_stream_group_consumers,
        redis_stream_group_messages_pending, redis_stream_groups, redis_stream_length, redis_stream_radix_tree_keys,
        redis_stream_radix_tree_nodes]
    - since: '1.12'
      names: [redis_keys_count, redis_omem]
    - since: '1.15'
      names: [
        redis_key_group_count, redis_key_group_memory_usage_bytes,
        redis_last_key_groups_scrape_duration_milliseconds, redis_number_of_distinct_key_groups]
    - since: '1.16'
      names: [redis_run_id, redis_tcp_port]
    - since: '1.18'
      names: [redis_expired_stale_percentage]
    - since: '1.23'
      names: [redis_tile38_go_goroutines_total, redis_tile38_last_gc_time_seconds, redis_tile38_next_gc_bytes]
    - since: '1.32'
      names: [redis_stream_group_last_delivered_id, redis_stream_last_generated_id]
    - since: '1.34'
      names: [redis_commands_failed_calls_total, redis_commands_rejected_calls_total, redis_errors_total]
    - since: '1.35'
      names: [redis_key_value_as_string]
    - since: '1.36'
      names: [redis_cpu_sys_main_thread_seconds_total, redis_cpu_user_main_thread_seconds_total]
    - since: '1.37'
      names: [
        redis_clients_in_timeout_table, redis_dump_payload_sanitizations, redis_io_threaded_reads_processed,
        redis_io_threaded_writes_processed, redis_io_threads_active, redis_number_of_cached_scripts,
        redis_total_error_replies, redis_total_reads_processed, redis_total_writes_processed,
        redis_tracking_total_items, redis_tracking_total_keys, redis_tracking_total_prefixes,
        redis_unexpected_error_replies]
    - since: '1.40'
      names: [
        redis_cached_keys_total, redis_db_keys_cached, redis_storage_provider_read_hits,
        redis_storage_provider_read_misses]
    - since: '1.46'
      names: [redis_script_result]
    - since: '1.52'
      names: [
        redis_stream_first_entry_id, redis_stream_group_entries_read, redis_stream_group_lag,
        redis_stream_last_entry_id, redis_stream_max_deleted_entry_id]
    - since: '1.55'
      names: [redis_pubsubshard_channels]
    - since: '1.56'
      removed: '1.69'
      names: [redis_ckquorum]
    - since: '1.58'
      names: [redis_rdb_last_load_expired_keys, redis_rdb_last_load_loaded_keys, redis_rdb_saves_total]
    - since: '1.60'
      names: [redis_mem_total_replication_buffers_bytes]
    - since: '1.63'
      names: [redis_master_replid]
    - since: '1.64'
      names: [
        redis_acl_access_denied_auth_total, redis_acl_access_denied_channel_total,
        redis_acl_access_denied_cmd_total, redis_acl_access_denied_key_total, redis_async_loading,
        redis_client_output_buffer_limit_disconnections_total, redis_client_query_buffer_limit_disconnections_total,
        redis_configured_hz, redis_connected_client_channel_subscriptions_count,
        redis_connected_client_created_at_timestamp, redis_connected_client_idle_since_timestamp,
        redis_connected_client_info, redis_connected_client_output_buffer_length_bytes,
        redis_connected_client_output_buffer_memory_usage_bytes, redis_connected_client_output_list_length,
        redis_connected_client_pattern_matching_subscriptions_count,
        redis_connected_client_query_buffer_free_space_bytes, redis_connected_client_query_buffer_length_bytes,
        redis_connected_client_shard_channel_subscriptions_count, redis_connected_client_shard_channel_watched_keys,
        redis_connected_client_total_memory_consumed_bytes, redis_current_eviction_exceeded_time_ms,
        redis_evicted_clients_total, redis_evicted_scripts_total, redis_eviction_exceeded_time_ms_total,
        redis_expire_cycle_cpu_time_ms_total, redis_expired_subkeys_total, redis_hz,
        redis_mem_overhead_db_hashtable_rehashing_bytes, redis_memory_used_functions_bytes,
        redis_memory_used_scripts_eval_bytes, redis_memory_used_vm_eval_bytes, redis_memory_used_vm_functions_bytes,
        redis_memory_used_vm_total, redis_module_info, redis_net_repl_input_bytes_total,
        redis_net_repl_output_bytes_total, redis_number_of_functions, redis_number_of_libraries,
        redis_pubsub_clients, redis_reply_buffer_expands_total, redis_reply_buffer_shrinks_total,
        redis_search_collected_bytes, redis_search_dialect_1, redis_search_dialect_2, redis_search_dialect_3,
        redis_search_dialect_4, redis_search_global_idle, redis_search_global_total,
        redis_search_indexing_time_ms_total, redis_search_number_of_indexes, redis_search_used_memory_indexes_bytes,
        redis_total_blocking_keys, redis_total_blocking_keys_on_nokey, redis_total_watched_keys,
        redis_watching_clients]
    - since: '1.64'
      removed: '1.66'
      names: [redis_search_total_cycles, redis_search_total_run_ms]
    - since: '1.64'
      removed: '1.65'
      names: [redis_search_total_indexing_time_ms]
    - since: '1.66'
      names: [redis_search_cycles_total, redis_search_run_ms_total]
    - since: '1.68'
      names: [redis_max_clients]
    - since: '1.69'
      names: [redis_key_memory_usage_bytes, redis_quorum]
    - since: '1.70'
      names: [
        redis_allocator_muzzy_bytes, redis_lazyfreed_objects, redis_mem_aof_buffer_bytes,
        redis_mem_cluster_links_bytes, redis_mem_replication_backlog_bytes]
    - since: '1.72'
      names: [
        redis_search_active_queries_total, redis_search_errors_indexing_failures, redis_search_gc_collected_bytes,
        redis_search_gc_cycles_total, redis_search_gc_marked_deleted_vectors, redis_search_gc_run_ms_total,
        redis_search_gc_total_docs_not_collected, redis_search_global_idle_internal, redis_search_global_idle_user,
        redis_search_global_total_internal, redis_search_global_total_user, redis_search_largest_memory_index_bytes,
        redis_search_number_of_active_indexes, redis_search_number_of_active_indexes_indexing,
        redis_search_number_of_active_indexes_running_queries, redis_search_queries_processed_total,
        redis_search_query_commands_total, redis_search_query_execution_time_ms_total,
        redis_search_smallest_memory_index_bytes, redis_search_total_active_write_threads,
        redis_search_used_memory_vector_index_bytes]
    - since: '1.72'
      removed: '1.73'
      names: [redis_search_gc_docs_not_collected_total]
    - since: '1.74'
      names: [redis_valkey_release_stage, redis_valkey_version]
    - since: '1.79'
      names: [
        redis_bf_bloom_capacity_across_objects, redis_bf_bloom_defrag_hits_total,
        redis_bf_bloom_defrag_misses_total, redis_bf_bloom_num_filters_across_objects,
        redis_bf_bloom_num_items_across_objects, redis_bf_bloom_num_objects, redis_bf_bloom_total_memory_bytes,
        redis_json_num_documents, redis_json_total_memory_bytes, redis_search_failure_requests_count,
        redis_search_hnsw_add_exceptions_count, redis_search_hnsw_create_exceptions_count,
        redis_search_hnsw_modify_exceptions_count, redis_search_hnsw_remove_exceptions_count,
        redis_search_hnsw_search_exceptions_count, redis_search_hybrid_requests_count,
        redis_search_index_avg_per_doc_records, redis_search_index_avg_per_record_bytes,
        redis_search_index_avg_per_record_offset_bits, redis_search_index_avg_per_term_offsets,
        redis_search_index_cleaning, redis_search_index_doc_table_size_bytes,
        redis_search_index_geoshapes_size_bytes, redis_search_index_hash_indexing_failures,
        redis_search_index_indexing, redis_search_index_inverted_size_bytes,
        redis_search_index_key_table_size_bytes, redis_search_index_max_doc_id, redis_search_index_num_docs,
        redis_search_index_num_records, redis_search_index_num_terms, redis_search_index_number_of_uses_total,
        redis_search_index_offset_vectors_size_bytes, redis_search_index_percent_indexed,
        redis_search_index_sortable_values_size_bytes, redis_search_index_tag_overhead_size_bytes,
        redis_search_index_text_overhead_size_bytes, redis_search_index_total_index_memory_size_bytes,
        redis_search_index_total_inverted_index_blocks, redis_search_index_vector_index_size_bytes,
        redis_search_inline_filtering_requests_count, redis_search_number_of_attributes,
        redis_search_query_queue_size, redis_search_rdb_load_failure_count, redis_search_rdb_load_success_count,
        redis_search_rdb_save_failure_count, redis_search_rdb_save_success_count, redis_search_reader_resumed_count,
        redis_search_string_interning_store_size, redis_search_successful_requests_count,
        redis_search_total_indexed_documents, redis_search_used_memory_bytes,
        redis_search_vector_externing_deferred_entry_count, redis_search_vector_externing_entry_count,
        redis_search_vector_externing_generated_value_count, redis_search_vector_externing_hash_extern_errors,
        redis_search_vector_externing_lru_promote_count, redis_search_vector_externing_num_lru_entries,
        redis_search_worker_pool_suspend_count, redis_search_writer_queue_size, redis_search_writer_resumed_count,
        redis_search_writer_suspension_expired_count]
    - since: '1.80'
      names: [
        redis_eventloop_cycles_total, redis_eventloop_duration_cmd_sum_usec_total,
        redis_eventloop_duration_sum_usec_total, redis_instantaneous_eventloop_cycles_per_sec,
        redis_instantaneous_eventloop_duration_usec]
    - since: '1.83'
      names: [redis_dbfilename, redis_dir, redis_rdb_current_size_bytes, redis_runid]
    - since: '1.84'
      names: [redis_search_total_num_docs_in_indexes]
    - since: '1.87'
      names: [
        redis_active_time_io_thread_seconds_total, redis_active_time_main_thread_seconds_total,
        redis_commandlog_execution_slower_than, redis_commandlog_large_reply_length,
        redis_commandlog_large_reply_max_len, redis_commandlog_large_request_length,
        redis_commandlog_large_request_max_len, redis_commandlog_reply_larger_than,
        redis_commandlog_request_larger_than, redis_commandlog_slow_execution_max_len, redis_commandlog_slow_length]
    - since: '1.88'
      names: [redis_stream_entries_added_total]

- exporter: the NGINX exporter # nginx/nginx-prometheus-exporter
  images: nginx/nginx-prometheus-exporter|bitnami\w*/nginx-exporter
  releases: { from: '0.1', to: '1.5' }
  covers: nginx_(?!ingress_).*
  open: nginx_exporter_.*
  metrics:
    - names: [
        nginx_connections_accepted, nginx_connections_active, nginx_connections_handled, nginx_connections_reading,
        nginx_connections_waiting, nginx_connections_writing, nginx_http_requests_total, nginx_up]

- exporter: kafka_exporter # danielqsj/kafka_exporter
  images: (danielqsj|bitnami\w*)/kafka-exporter
  releases: { from: '1.0', to: '1.9' }
  covers: kafka_(brokers?|consumergroup|consumer_group|topic)(_.*)?
  shared: true
  metrics:
    - names: [
        kafka_brokers, kafka_consumergroup_current_offset, kafka_consumergroup_lag,
        kafka_topic_partition_current_offset, kafka_topic_partition_in_sync_replica, kafka_topic_partition_leader,
        kafka_topic_partition_leader_is_preferred, kafka_topic_partition_oldest_offset,
        kafka_topic_partition_replicas, kafka_topic_partition_under_replicated_partition, kafka_topic_partitions]
    - since: '1.3'
      names: [kafka_consumergroup_current_offset_sum, kafka_consumergroup_lag_sum, kafka_consumergroup_members]
    - since: '1.5'
      names: [kafka_broker_info]
