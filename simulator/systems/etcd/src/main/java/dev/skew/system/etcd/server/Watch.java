package dev.skew.system.etcd.server;

/** Clients that watch all keys through one member, each on a stream of its own. */
public final class Watch {

  final int watchers;
  final int eventsPerSecond;

  /** The last revision that the clients have received, which they keep when they reconnect. */
  long revision = -1;

  boolean isSynced;
  double allowance;

  /**
   * @param eventsPerSecond how fast each client reads; 0 for no limit
   */
  public Watch(int watchers, int eventsPerSecond) {
    this.watchers = watchers;
    this.eventsPerSecond = eventsPerSecond;
  }
}
