package dev.skew.system.host.tools;

import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Turn;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.List;

/** {@code getent hosts}, {@code host}, {@code nslookup} and {@code dig +short}, for nodes. */
final class Resolver {

  /** Formats the answer for a node. */
  @FunctionalInterface
  private interface Answer {
    String of(String name, String address, boolean isReverse);
  }

  static final List<ToolSpec> ALL =
      List.of(
          tool(
              "getent",
              "hosts",
              (name, address, isReverse) -> Text.format("%-15s %s", address, name)),
          tool("dig", "+short", (name, address, isReverse) -> isReverse ? "" : address),
          tool(
              "host",
              "",
              (name, address, isReverse) ->
                  isReverse
                      ? pointer(address) + " domain name pointer " + name + "."
                      : name + " has address " + address),
          tool(
              "nslookup",
              "",
              (name, address, isReverse) ->
                  isReverse
                      ? pointer(address) + "\tname = " + name + "."
                      : "Name:\t" + name + "\nAddress: " + address));

  private Resolver() {}

  /** Declares a tool that takes a name and, unless it is empty, a keyword. */
  private static ToolSpec tool(String tool, String keyword, Answer answer) {
    String usage = (tool + " " + keyword).strip() + " NODE";
    ToolSpec.Body body =
        (session, call, args) -> {
          List<String> names = new ArrayList<>(args.operands());
          if ((!keyword.isEmpty() && !names.remove(keyword)) || names.size() != 1) {
            throw args.error("only " + usage + " is supported in Skew");
          }
          String name = names.get(0);
          NodeId node = session.hosts().resolve(name).orElse(null);
          if (node == null) {
            throw args.error(name + " is not a node; other names are not supported in Skew");
          }
          boolean isReverse = !node.name().equals(name);
          return Turn.print(
              answer.of(node.name(), isReverse ? name : Hosts.address(node), isReverse));
        };
    return ToolSpec.of(
        tool, "look up the name or address of a node", usage + "\n", Options.gnu(tool), body);
  }

  private static String pointer(String address) {
    return address.replaceFirst("(\\d+)\\.(\\d+)\\.(\\d+)\\.(\\d+)", "$4.$3.$2.$1.in-addr.arpa");
  }
}
