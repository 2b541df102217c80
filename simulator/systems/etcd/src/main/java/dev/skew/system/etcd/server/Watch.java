package dev.skew.system.etcd.server;

/** Clients that watch all keys through one member, each on a stream of its own. */
public final class Watch {

  final int watchers;
  final int eventsPerSecond;

  /**
   * The last revision that the clients have received, which they keep when they reconnect; -1
   * before they first connect.
   */
  long revision = -1;

  /** Whether the clients had received all events at the last delivery. */
  boolean isSynced;

  /**
   * The fraction of an event that a slow client has read, which counts toward the next delivery.
   */
  double allowance;

  /**
   * @param eventsPerSecond how fast each client reads; 0 for no limit
   */
  public Watch(int watchers, int eventsPerSecond) {
    this.watchers = watchers;
    this.eventsPerSecond = eventsPerSecond;
  }
}
