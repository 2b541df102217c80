package dev.skew.system.kubernetes.api;

import java.util.List;
import java.util.Map;

/** A service, which sends traffic to the ready pods that it selects. */
public final class Service extends ApiObject<Service.Spec> {
  /**
   * The pods and ports that receive its traffic.
   *
   * @param selector the selector, which selects no pod if it has no requirements
   */
  public record Spec(Selector selector, List<Port> ports) {}

  /**
   * A port, and where it leads in a pod.
   *
   * @param target a number or the name of a container port
   */
  public record Port(int number, String target) {
    static Port read(Fields port) {
      int number = port.at("port").required().count(1, 65_535);
      return new Port(
          number, port.at("targetPort").ifPresent(Fields::text).orElse(Integer.toString(number)));
    }
  }

  private List<Pod> endpoints = List.of();

  Service(Manifest manifest) {
    super(
        manifest,
        fields ->
            new Spec(
                Selector.of(fields.at("spec", "selector").texts()),
                fields.at("spec", "ports").list(Port::read)));
  }

  public boolean selects(Pod pod) {
    return selects(pod.namespace(), pod.labels());
  }

  /** Whether it would select a pod with these labels. */
  public boolean selects(String podNamespace, Map<String, String> labels) {
    return !spec().selector().requirements().isEmpty()
        && podNamespace.equals(namespace())
        && spec().selector().matches(labels);
  }

  /** The pods that receive its traffic. */
  public List<Pod> endpoints() {
    return endpoints;
  }

  public void setEndpoints(List<Pod> ready) {
    endpoints = changed(endpoints, List.copyOf(ready));
  }

  /** {@code None} for a headless service. */
  public String clusterIp() {
    return "None".equals(manifest().get("spec", "clusterIP"))
        ? "None"
        : "10.96." + serial() / 250 % 250 + "." + (serial() % 250 + 2);
  }
}
