package dev.skew.monitoring.repository;

import java.util.List;
import java.util.stream.Stream;

/**
 * An object of the Kubernetes API.
 *
 * @param file the document after rendering and patching
 * @param source the YAML that the team wrote for it; the same as {@code file} if there is no other
 * @param unapplied the changes of its kustomizations that {@code file} lacks
 */
public record Manifest(
    ConfigFile file, ConfigFile source, Provenance provenance, List<ConfigFile> unapplied) {
  public Manifest(ConfigFile file, ConfigFile source, Provenance provenance) {
    this(file, source, provenance, List.of());
  }

  public Manifest(ConfigFile file) {
    this(file, file, Provenance.STATED);
  }

  /** Whether a chart or an operator wrote it, so that the team cannot edit it. */
  public boolean isGenerated() {
    return provenance.kind() != Provenance.Kind.STATED;
  }

  public boolean isPresumed() {
    return provenance.kind() == Provenance.Kind.PRESUMED;
  }

  public String kind() {
    return file.text("kind");
  }

  public String name() {
    return file.text("metadata", "name");
  }

  /** Its specification; an empty map if it has none. */
  public ConfigFile spec() {
    return file.section("spec");
  }

  public boolean isService() {
    return kind().equals("Service");
  }

  /** The pod template of a workload, or else the object itself. */
  public ConfigFile template() {
    return file.part("spec", "template").orElse(file);
  }

  /** The containers of a workload. Sidecars can be among the init containers. */
  public List<ConfigFile> containers() {
    return Stream.of("containers", "initContainers")
        .flatMap(key -> template().items("spec", key).stream())
        .toList();
  }

  public List<ConfigFile> containerPorts() {
    return containers().stream().flatMap(each -> each.items("ports").stream()).toList();
  }

  /** Whether the annotations of its pods ask a webhook to add a container. */
  public boolean asksForSidecar() {
    return template().entries("metadata", "annotations").keySet().stream()
        .anyMatch(key -> key.contains("inject") || key.startsWith("dapr.io"));
  }

  /** Its kind and name, such as {@code ServiceMonitor web}. */
  @Override
  public String toString() {
    return kind() + " " + name();
  }
}
