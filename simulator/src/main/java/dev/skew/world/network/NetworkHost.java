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

  NetworkHost(Site site) {
    this.site = site;
  }
}
