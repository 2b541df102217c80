package dev.skew.world.network;

import dev.skew.world.network.LinkSelector.Site;
import java.util.ArrayList;
import java.util.List;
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

  /** The used links between this machine or its guests and another's, of which one is a guest. */
  final List<Link> guestLinksOut = new ArrayList<>(0);

  final List<Link> guestLinksIn = new ArrayList<>(0);

  NetworkHost(Site site) {
    this.site = site;
  }

  boolean isGuest() {
    return machine.site.node().index() != site.node().index();
  }
}
