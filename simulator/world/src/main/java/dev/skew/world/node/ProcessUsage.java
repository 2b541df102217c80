package dev.skew.world.node;

/**
 * The resources that a server process holds.
 *
 * @param openFiles file descriptors other than connections
 * @param connections established TCP connections, each of which holds a descriptor too
 */
public record ProcessUsage(long residentBytes, int openFiles, int connections) {

  /** A small server with only its standard streams, a listening socket and a poller. */
  public static final ProcessUsage MINIMAL = new ProcessUsage(32L << 20, 5, 0);

  public static final ProcessUsage NONE = new ProcessUsage(0, 0, 0);

  public int descriptors() {
    return openFiles + connections;
  }
}
