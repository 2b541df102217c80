package dev.skew.system.host.tools;

import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Turn;
import dev.skew.world.host.NetworkCounters;
import dev.skew.world.host.NetworkInterface;
import dev.skew.world.topology.NodeAddresses;
import dev.skew.world.topology.NodeId;
import java.util.List;

/** {@code ip} and {@code ethtool}. A node has the interfaces lo and eth0. */
final class Interfaces {

  private static final List<String> SHOW = List.of("show", "sh", "s", "list", "ls", "dev", "up");

  static final List<ToolSpec> ALL =
      List.of(
          Node.tool(
              "ip",
              "show a node's addresses, links and routes",
              "[-br] addr [show eth0]\n[-s] link [show eth0]\nroute [get NODE]",
              Options.gnu("ip")
                  .flags("-s -stats -statistics", "-br -brief", "-4", "-c -color")
                  .unsupported("-6 -j -json -o -oneline -d -details -h -human"),
              Interfaces::ip),
          Node.tool(
              "ethtool",
              "show and reset a node's network interface",
              "[-S] eth0\n-r eth0",
              Options.gnu("ethtool")
                  .flags("-S --statistics", "-r --negotiate")
                  .unsupported("-s --change -i --driver -k -K -g -G"),
              Interfaces::ethtool));

  private Interfaces() {}

  private static Turn ip(Node node, Arguments args) throws OptionException {
    String object = args.operand(0).isEmpty() ? "?" : args.operand(0);
    if ("route".startsWith(object)) {
      return route(node, args);
    }
    boolean isAddress = "address".startsWith(object);
    if (!isAddress && !"link".startsWith(object)) {
      throw args.error("only the objects address, link and route are supported");
    }
    if (String.join(" ", args.operandsFrom(1))
        .matches("set (dev )?(eth0|lo) up|set up (dev )?(eth0|lo)")) {
      return Turn.print(""); // no fault takes a link down
    }
    if (List.of("set", "add", "del", "delete", "flush", "replace").contains(args.operand(1))) {
      throw args.error(
          args.operand(1)
              + " is not supported; ethtool -r eth0 resets the link, and iptables -A INPUT -j DROP cuts a node off");
    }
    String device =
        args.operandsFrom(1).stream().filter(word -> !SHOW.contains(word)).findFirst().orElse("");
    if (!List.of("", "lo", "eth0").contains(device)) {
      return Turn.fail(1, "Device \"" + device + "\" does not exist.");
    }
    return Turn.print(
        (device.equals("eth0") ? "" : loopback(isAddress, args))
            + (device.equals("lo") ? "" : ethernet(node, isAddress, args)));
  }

  private static String loopback(boolean isAddress, Arguments args) {
    if (args.has("-br")) {
      return Text.format(
          "%-16s %-14s %s \n",
          "lo", "UNKNOWN", isAddress ? "127.0.0.1/8" : "00:00:00:00:00:00 <LOOPBACK,UP,LOWER_UP>");
    }
    return "1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue state UNKNOWN "
        + group(isAddress)
        + "    link/loopback 00:00:00:00:00:00 brd 00:00:00:00:00:00\n"
        + (isAddress ? inet("127.0.0.1/8 scope host lo") : "");
  }

  private static String ethernet(Node node, boolean isAddress, Arguments args) {
    int host = NodeAddresses.hostNumber(node.id());
    String mac = Text.format("02:00:0a:00:%02x:%02x", host >> 8, host & 255);
    NodeAddresses.Subnet subnet = subnet(node);
    String address = Hosts.address(node.id()) + "/" + subnet.prefixBits();
    String flags = "<BROADCAST,MULTICAST,UP,LOWER_UP>";
    if (args.has("-br")) {
      return Text.format(
          "%-16s %-14s %s \n", "eth0", "UP", isAddress ? address : mac + " " + flags);
    }
    return "2: eth0: "
        + flags
        + " mtu 1500 qdisc "
        + (node.os().qdisc().faults().isEmpty() ? "pfifo_fast" : "netem")
        + " state UP "
        + group(isAddress)
        + "    link/ether "
        + mac
        + " brd ff:ff:ff:ff:ff:ff\n"
        + (isAddress ? inet(address + " brd " + subnet.broadcast() + " scope global eth0") : "")
        + (args.has("-s") ? statistics(node.os().network()) : "");
  }

  private static String group(boolean isAddress) {
    return (isAddress ? "" : "mode DEFAULT ") + "group default qlen 1000\n";
  }

  private static String inet(String address) {
    return "    inet " + address + "\n       valid_lft forever preferred_lft forever\n";
  }

  private static String statistics(NetworkInterface nic) {
    NetworkCounters counters = nic.counters();
    return "    RX:  bytes packets errors dropped  missed   mcast\n"
        + Text.format(
            "    %10d %7d %6d %7d       0       0\n",
            counters.receivedBytes(),
            counters.receivedPackets(),
            nic.receiveErrors(),
            counters.receiveDrops())
        + "    TX:  bytes packets errors dropped carrier collsns\n"
        + Text.format(
            "    %10d %7d %6d %7d       0       0\n",
            counters.sentBytes(), counters.sentPackets(), nic.sendErrors(), counters.sendDrops());
  }

  private static Turn route(Node node, Arguments args) throws OptionException {
    String own = Hosts.address(node.id());
    if (args.operand(1).equals("get")) {
      NodeId peer =
          node.hosts()
              .resolve(args.operand(2))
              .orElseThrow(() -> args.error("only routes to the cluster's nodes are simulated"));
      String address = args.operand(2).equals(peer.name()) ? Hosts.address(peer) : args.operand(2);
      return Turn.print(address + " dev eth0 src " + own + "\n    cache");
    }
    if (!SHOW.containsAll(args.operandsFrom(1))) {
      throw args.error("only route show and route get are supported");
    }
    NodeAddresses.Subnet subnet = subnet(node);
    return Turn.print(
        subnet.address()
            + "/"
            + subnet.prefixBits()
            + " dev eth0 proto kernel scope link src "
            + own);
  }

  private static NodeAddresses.Subnet subnet(Node node) {
    return NodeAddresses.subnet(node.hosts().premises().machines().size());
  }

  private static Turn ethtool(Node node, Arguments args) {
    if (!args.operands().equals(List.of("eth0"))) {
      return Turn.fail(1, "ethtool: name the device eth0");
    }
    if (args.has("-r")) {
      return node.run(chaos(new HostAction.ResetNic()));
    }
    NetworkInterface nic = node.os().network();
    NetworkCounters counters = nic.counters();
    if (args.has("-S")) {
      return Turn.print(
          Text.format(
              "NIC statistics:\n     rx_packets: %d\n     tx_packets: %d\n     rx_bytes: %d\n     tx_bytes: %d\n     rx_errors: %d\n     tx_errors: %d\n",
              counters.receivedPackets(),
              counters.sentPackets(),
              counters.receivedBytes(),
              counters.sentBytes(),
              nic.receiveErrors(),
              nic.sendErrors()));
    }
    return Turn.print(
        "Settings for eth0:\n\tDuplex: "
            + (nic.hasErrors() ? "Half" : "Full")
            + "\n\tAuto-negotiation: on\n\tLink detected: yes");
  }
}
