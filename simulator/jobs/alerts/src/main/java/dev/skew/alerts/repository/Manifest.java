package dev.skew.alerts.repository;

/** An object of the Kubernetes API. */
public record Manifest(ConfigFile file) {

  public String kind() {
    return file.text("kind");
  }

  public String name() {
    return file.text("metadata", "name");
  }

  /** Such as {@code ServiceMonitor web}. */
  @Override
  public String toString() {
    return kind() + " " + name();
  }
}
