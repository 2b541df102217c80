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
    return new ToolSpec(
        tool,
        "look up the name or address of a node",
        usage + "\n",
        ToolSpec.EVERYWHERE,
        session ->
            call ->
                Options.gnu(tool)
                    .run(
                        call,
                        args -> {
                          List<String> names = new ArrayList<>(args.operands());
                          if ((!keyword.isEmpty() && !names.remove(keyword)) || names.size() != 1) {
                            throw args.error("only " + usage + " is supported in Skew");
                          }
                          NodeId node =
                              session
                                  .hosts()
                                  .resolve(names.get(0))
                                  .orElseThrow(
                                      () ->
                                          args.error(
                                              names.get(0)
                                                  + " is not a node; other names are not supported in Skew"));
                          boolean isReverse = !node.name().equals(names.get(0));
                          return Turn.print(
                              answer.of(
                                  node.name(),
                                  isReverse ? names.get(0) : Hosts.address(node),
                                  isReverse));
                        }));
  }

  private static String pointer(String address) {
    return address.replaceFirst("(\\d+)\\.(\\d+)\\.(\\d+)\\.(\\d+)", "$4.$3.$2.$1.in-addr.arpa");
  }
}
