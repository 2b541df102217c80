package dev.skew.monitoring.repository;

import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a text is about, judging by its keys and kinds. This also works for a text that cannot be
 * parsed.
 */
public enum Subject {
  RULES,
  PROMETHEUS,
  /** A server that selects the resources of the Prometheus Operator. */
  OPERATED_SERVER,
  MONITORS,
  ROUTING,
  /** The modules of the blackbox exporter. */
  PROBER,
  /** The data sources, contact points and policies that Grafana is provisioned with. */
  GRAFANA,
  DEPLOYMENT;

  static Set<Subject> of(String text) {
    KeyScan scan = new KeyScan(text);
    Set<Subject> subjects = EnumSet.allOf(Subject.class);
    // The definitions of custom resources are long, and have the keys of everything that they
    // define.
    subjects.removeIf(each -> scan.hasOnlyDefinitions() || !each.isIn(scan));
    return subjects;
  }

  private boolean isIn(KeyScan scan) {
    return switch (this) {
      case RULES ->
          scan.hasKind("PrometheusRule")
              || (scan.hasKey("groups") && scan.hasKey("expr", "alert", "record"))
              || (scan.hasKey("expr", "rules") && scan.hasKey("alert", "record", "datasourceUid"));
      case PROMETHEUS ->
          // Promtail has scrape_configs too.
          (scan.hasKey("scrape_configs") && !scan.hasKey("positions", "pipeline_stages"))
              || scan.hasKey(
                  "scrape_config_files",
                  "rule_files",
                  AnsibleRoles.JOBS,
                  AnsibleRoles.ALERTMANAGERS);
      case OPERATED_SERVER ->
          scan.hasKind(
                  "Prometheus",
                  "PrometheusAgent",
                  "ThanosRuler",
                  "VMAlert",
                  "VMAgent",
                  "VMSingle",
                  "VMCluster")
              || scan.hasKey("prometheusSpec");
      case MONITORS ->
          scan.hasKind(
              "ServiceMonitor",
              "PodMonitor",
              "Probe",
              "ScrapeConfig",
              "VMServiceScrape",
              "VMPodScrape",
              "VMProbe",
              "VMStaticScrape",
              "VMNodeScrape",
              "VMScrapeConfig");
      case ROUTING ->
          scan.hasKind(
                  "Alertmanager", "AlertmanagerConfig", "VMAlertmanager", "VMAlertmanagerConfig")
              || scan.hasKey(AnsibleRoles.ROUTE, AnsibleRoles.RECEIVERS)
              || hasRouting(scan)
              || scan.hasKey("alertmanager.yml", "alertmanager.yaml", "alertmanagerSpec");
      case GRAFANA ->
          (scan.hasKey("apiVersion") && scan.hasKey("datasources", "contactPoints", "muteTimes"))
              || (scan.hasKey("policies") && scan.hasKey("receiver"));
      case PROBER -> scan.hasKey("modules") && scan.hasKey("prober");
      case DEPLOYMENT -> deploysSomething(scan);
    };
  }

  /** Alertmanager refuses a file that lacks its route or its receivers, so one of them suffices. */
  private static boolean hasRouting(KeyScan scan) {
    return (scan.hasKey("route") && scan.hasKey("receivers", "receiver", "group_by"))
        || (scan.hasKey("receivers")
            && scan.hasKey(
                "email_configs",
                "opsgenie_configs",
                "pagerduty_configs",
                "slack_configs",
                "telegram_configs",
                "webhook_configs"));
  }

  private static boolean deploysSomething(KeyScan scan) {
    return scan.hasKind(
            "Deployment",
            "StatefulSet",
            "DaemonSet",
            "Service",
            "ConfigMap",
            "Secret",
            "ExternalSecret",
            "SealedSecret",
            "Namespace",
            "NetworkPolicy",
            "CiliumNetworkPolicy",
            "CiliumClusterwideNetworkPolicy",
            "GlobalNetworkPolicy",
            "AdminNetworkPolicy",
            "Kustomization",
            "Component",
            "Rollout",
            "HelmRelease",
            "HelmChart",
            "OCIRepository",
            "Application",
            "ApplicationSet")
        || scan.hasKey(
            "configMapGenerator",
            "secretGenerator",
            "commonLabels",
            "resources",
            "bases",
            "helmCharts",
            "patches",
            "serverFiles",
            "extraScrapeConfigs",
            "enablePodMonitor",
            "serviceMonitor",
            "podMonitor",
            "servicemonitor",
            "podmonitor")
        || (scan.hasKey("components") && !scan.hasKey("openapi", "asyncapi"))
        || (scan.hasKey("services")
            && scan.hasKey("image", "build", "volumes", "command", "networks", "ports"))
        || Stream.of("services", "extends", "file", "service").allMatch(scan::hasKey);
  }
}
