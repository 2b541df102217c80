package dev.skew.setup.draft;

import dev.skew.rehearse.init.Inventory;
import java.util.List;
import java.util.stream.Stream;

/**
 * How users reach an ingress.
 *
 * @param host the public host name; empty if the inputs have none
 * @param namespace the namespace of its last route; empty if the inputs have none
 * @param hasTls whether any of its routes has a certificate
 * @param otherHosts the further host names that it serves, each under its {@link #prefixOf prefix}
 */
record Site(String host, String namespace, boolean hasTls, List<String> otherHosts) {
  static final Site UNNAMED = at("");

  static Site at(String host) {
    return new Site(host, "", /* hasTls= */ false, List.of());
  }

  Site with(Inventory.Route route) {
    return new Site(host, route.namespace(), hasTls || route.hasTls(), otherHosts);
  }

  Site withHost(String other) {
    return new Site(
        host, namespace, hasTls, Stream.concat(otherHosts.stream(), Stream.of(other)).toList());
  }

  /**
   * A simulated ingress routes only by path, so the paths of a further host start with its name.
   */
  String prefixOf(String name) {
    return otherHosts.contains(name) ? "/" + name : "";
  }
}
