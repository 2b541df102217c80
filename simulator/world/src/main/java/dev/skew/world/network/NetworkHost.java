package dev.skew.world.network;

import dev.skew.world.network.LinkSelector.Site;
import org.jspecify.annotations.Nullable;

/** A node's location, endpoint and process state in the network. */
final class NetworkHost {

  final Site site;
  @Nullable Endpoint endpoint;
  boolean running;

  /** Whether the process is paused, which defers its own actions. */
  boolean paused;

  /** The host whose links it shares: itself, unless it is a guest. */
  NetworkHost machine = this;

  NetworkHost(Site site) {
    this.site = site;
  }

  boolean isGuest() {
    return machine.site.node().index() != site.node().index();
  }
}
