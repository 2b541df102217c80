package dev.skew.world.fault;

/**
 * The links of the selected nodes that a network fault affects.
 *
 * @param direction relative to the selected nodes
 * @param peers the other end; {@link NodeSelector#REST} for all other nodes, including clients
 *     except in a partition without {@code clients}
 * @param clients whether a partition also isolates clients; other faults affect them unless {@code
 *     peers} excludes them
 * @param cause the cause of the fault
 */
public record Reach(Direction direction, NodeSelector peers, boolean clients, Cause cause) {

  public static final Reach BOTH_WAYS = new Reach(Direction.BOTH, NodeSelector.REST, false);

  public Reach(Direction direction, NodeSelector peers, boolean clients) {
    this(direction, peers, clients, Cause.AUTO);
  }

  public Reach withCause(Cause other) {
    return new Reach(direction, peers, clients, other);
  }
}
