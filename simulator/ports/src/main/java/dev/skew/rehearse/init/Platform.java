package dev.skew.rehearse.init;

import dev.skew.kernel.text.YamlValue;
import java.util.List;
import java.util.Map;

/**
 * Reads the files of a system that runs workloads, and writes the part of a scenario that runs
 * them. It reports invalid input at the values of the documents.
 */
public interface Platform {

  /**
   * A workload that runs a service of the draft.
   *
   * @param addresses the variables that hold nothing but a host and a port
   * @param busyCores the CPUs that each instance uses for requests
   */
  record Hosted(
      Component component, String service, Map<String, String> addresses, double busyCores) {}

  /**
   * How the workloads run.
   *
   * @param sections the top-level keys that it adds to the scenario, as YAML
   * @param profile the built-in profile with the usual names of its targets
   */
  record Layout(String role, int nodes, String sections, String profile) {}

  /** Keeps a document if it is one of the platform's. */
  boolean accept(YamlValue document);

  /** Adds the workloads and routes of all documents. */
  void describe(Inventory inventory, Notes notes);

  /**
   * Lays out some of the components that it has described.
   *
   * @param namespace the namespace for the objects that name none; can be empty
   */
  Layout layOut(List<Hosted> workloads, String namespace, Notes notes);

  /**
   * Lays out components on nodes that take some zones in turn.
   *
   * @param zones empty for a single one
   */
  default Layout layOut(List<Hosted> workloads, String namespace, List<String> zones, Notes notes) {
    return layOut(workloads, namespace, notes);
  }

  /** What one of the components that it has described asks of zones. */
  default ZoneDemand zonesOf(Component component) {
    return ZoneDemand.NONE;
  }
}
