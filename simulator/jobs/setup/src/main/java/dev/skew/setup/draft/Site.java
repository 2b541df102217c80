package dev.skew.setup.draft;

import dev.skew.rehearse.init.Inventory;

/**
 * How users reach an ingress.
 *
 * @param host the public host name; empty if the inputs have none
 * @param namespace the namespace of its last route; empty if the inputs have none
 * @param hasTls whether any of its routes has a certificate
 */
record Site(String host, String namespace, boolean hasTls) {

  static final Site UNNAMED = at("");

  static Site at(String host) {
    return new Site(host, "", false);
  }

  Site with(Inventory.Route route) {
    return new Site(host, route.namespace(), hasTls || route.hasTls());
  }
}
