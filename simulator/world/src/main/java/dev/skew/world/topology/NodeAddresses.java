package dev.skew.world.topology;

/** The IPv4 addresses that tools and metrics show for nodes. */
public final class NodeAddresses {

  /** The host number of the first node. Lower ones belong to the time server and the bastion. */
  private static final int FIRST_HOST = 10;

  private static final int OCTET = 256;

  /** A network in CIDR notation, with its broadcast address. */
  public record Subnet(String address, int prefixBits, String broadcast) {}

  private NodeAddresses() {}

  /** The address of a node's interface: 10.0.0.10 to 10.0.0.255, then 10.0.1.0 and so on. */
  public static String ofMachine(NodeId node) {
    return in("10.0.", node);
  }

  /** The address of the pod that stands for a node's server. */
  public static String ofPod(NodeId node) {
    return in("10.244.", node);
  }

  /** As {@link #ofMachine}, but the last number can exceed 255, as in the traces of old models. */
  public static String withoutCarry(NodeId node) {
    return "10.0.0." + hostNumber(node);
  }

  /** The last two octets of a node's addresses, as one number. */
  public static int hostNumber(NodeId node) {
    return FIRST_HOST + node.index();
  }

  /** A network in which so many machines all have a usable address. */
  public static Subnet subnet(int machineCount) {
    return FIRST_HOST + machineCount < OCTET
        ? new Subnet("10.0.0.0", 24, "10.0.0.255")
        : new Subnet("10.0.0.0", 16, "10.0.255.255");
  }

  private static String in(String network, NodeId node) {
    int host = hostNumber(node);
    return network + (host / OCTET % OCTET) + "." + (host % OCTET);
  }
}
