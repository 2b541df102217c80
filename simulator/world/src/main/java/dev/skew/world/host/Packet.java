package dev.skew.world.host;

/** The ports of a packet, which is all that a firewall sees of it besides its addresses. */
public record Packet(int sourcePort, int destinationPort) {

  /** Stands for a port that is unknown, or that the protocol lacks. */
  public static final int NO_PORT = -1;

  /** Stands for the port that the kernel has chosen for an outgoing connection. */
  static final int EPHEMERAL = -2;

  public static final Packet ECHO = new Packet(NO_PORT, NO_PORT);

  /** A packet of a TCP connection, from the end that dialed. */
  public static Packet to(int port) {
    return new Packet(EPHEMERAL, port);
  }

  public Packet reply() {
    return new Packet(/* sourcePort= */ destinationPort, /* destinationPort= */ sourcePort);
  }
}
