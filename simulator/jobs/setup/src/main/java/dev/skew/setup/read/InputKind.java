package dev.skew.setup.read;

/** The kinds of input that the summary of a draft counts. A file can be of several kinds. */
public enum InputKind {
  ROUTING("Alertmanager configuration"),
  DASHBOARD("dashboard"),
  MANIFEST_FILE("manifest file"),
  RULE_FILE("rule file"),
  COMPOSE_FILE("Compose file"),
  METRICS_FILE("metrics file"),
  METRICS_PAGE("metrics page"),
  PROMETHEUS_CONFIGURATION("Prometheus configuration"),
  PROMETHEUS_SERVER("Prometheus server");

  private final String noun;

  InputKind(String noun) {
    this.noun = noun;
  }

  String noun() {
    return noun;
  }
}
