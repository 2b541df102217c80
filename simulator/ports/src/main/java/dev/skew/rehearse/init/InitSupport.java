package dev.skew.rehearse.init;

import dev.skew.kernel.text.BundledText;
import dev.skew.world.plugin.Plugin;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What a system contributes to {@code skew init --from}. */
public interface InitSupport extends Plugin {

  /**
   * The images, addresses and metrics that identify the system, in the syntax that the {@code
   * products.txt} of this package describes. The default is that file beside the system's class.
   */
  default String products() {
    return getClass().getResource(Products.FILE) == null
        ? ""
        : BundledText.read(getClass(), Products.FILE);
  }

  /**
   * What a draft has of a data store.
   *
   * @param count its nodes
   * @param uses the other systems that its servers need, each with the nodes to add if the inputs
   *     have none
   * @param sections top-level keys of the scenario, with values as in {@link Entries}
   */
  record Servers(int count, Map<String, Integer> uses, Map<String, Object> sections) {}

  /**
   * The servers that represent the instances of its products.
   *
   * @param instances the instances, by the title of the product
   */
  default Servers servers(Map<String, Integer> instances) {
    return new Servers(
        instances.values().stream().mapToInt(Integer::intValue).sum(), Map.of(), Map.of());
  }

  /**
   * The setting that limits the connections of clients.
   *
   * @param name the name in the configuration of the real product
   * @param key its path in a scenario
   */
  record ConnectionLimit(String name, int usual, List<String> key) {}

  /**
   * Returns empty if it has none.
   *
   * @param instances the instances, by the title of the product
   */
  default Optional<ConnectionLimit> connectionLimit(Map<String, Integer> instances) {
    return Optional.empty();
  }

  /** A new reader, if the system runs workloads that files describe. */
  default Optional<Platform> platform() {
    return Optional.empty();
  }

  /** The command that fails all requests of a service, if the system runs services. */
  default Optional<String> failure(String service) {
    return Optional.empty();
  }

  /** Whether its servers could read this environment variable, which a draft must then not set. */
  default boolean readsVariable(String name) {
    return false;
  }
}
