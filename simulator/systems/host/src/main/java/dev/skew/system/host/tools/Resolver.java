package dev.skew.system.host.tools;

import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.PublicHosts;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Turn;
import dev.skew.world.application.NameResolution;
import dev.skew.world.topology.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * {@code getent hosts}, {@code host}, {@code nslookup} and {@code dig +short}, for nodes and public
 * hosts.
 */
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
          PublicHosts.Site site = session.hosts().site(name).orElse(null);
          if (site != null) {
            return site.lookupFailure()
                .map(failure -> fail(tool, name, failure))
                .orElseGet(() -> Turn.print(answer.of(name, site.address(), false)));
          }
          NodeId node = session.hosts().resolve(name).orElse(null);
          if (node == null) {
            throw args.error(
                name
                    + " is neither a node nor the host of an ingress; other names are not supported in Skew");
          }
          boolean isReverse = !node.name().equals(name);
          return Turn.print(
              answer.of(node.name(), isReverse ? name : Hosts.address(node), isReverse));
        };
    return ToolSpec.of(
        tool, "look up the name or address of a node", usage + "\n", Options.gnu(tool), body);
  }

  /** {@code getent} and {@code dig +short} print nothing for a name that does not exist. */
  private static Turn fail(String tool, String name, NameResolution.Failure failure) {
    if (tool.equals("getent")) {
      return Turn.done(ShellAnswer.NOTHING.withExitCode(2));
    }
    if (failure == NameResolution.Failure.TIMEOUT) {
      return new Turn.Sleep(
          Duration.ofSeconds(15),
          () ->
              Turn.fail(
                  tool.equals("dig") ? 9 : 1,
                  ";; connection timed out; no servers could be reached"));
    }
    return switch (tool) {
      case "dig" -> Turn.done(ShellAnswer.NOTHING);
      case "host" -> Turn.fail(1, "Host " + name + " not found: 3(NXDOMAIN)");
      default -> Turn.fail(1, "** server can't find " + name + ": NXDOMAIN");
    };
  }

  private static String pointer(String address) {
    return address.replaceFirst("(\\d+)\\.(\\d+)\\.(\\d+)\\.(\\d+)", "$4.$3.$2.$1.in-addr.arpa");
  }
}
