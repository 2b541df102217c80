package dev.skew.system.host.tools;

import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.Origin;
import dev.skew.rehearse.shell.Peer;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Turn;
import dev.skew.world.application.NameResolution;
import dev.skew.world.topology.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** {@code getent hosts}, {@code host}, {@code nslookup} and {@code dig}. */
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
          tool(
              "dig",
              "",
              (name, address, isReverse) -> isReverse ? "" : name + ".\tIN\tA\t" + address),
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
    String usage = (tool + (tool.equals("dig") ? " [+short]" : " " + keyword)).strip() + " NAME";
    ToolSpec.Body body =
        (session, call, args) -> {
          List<String> names = new ArrayList<>(args.operands());
          boolean isDig = tool.equals("dig");
          boolean isShort = isDig && names.remove("+short");
          names.removeIf(word -> isDig && word.matches("\\+search|A"));
          if ((!keyword.isEmpty() && !names.remove(keyword)) || names.size() != 1) {
            throw args.error("only " + usage + " is supported in Skew");
          }
          Answer form = isShort ? (name, address, isReverse) -> isReverse ? "" : address : answer;
          Turn turn = lookUp(session.hosts(), call, args, names.get(0), form);
          return isDig && !isShort ? turn.andThen(Resolver::withHeader) : turn;
        };
    return ToolSpec.of(
        tool, "look up a node, a service or a site", usage + "\n", Options.gnu(tool), body);
  }

  private static Turn lookUp(Hosts hosts, Call call, Arguments args, String name, Answer answer)
      throws OptionException {
    NodeId node = hosts.resolve(name).orElse(null);
    if (node != null) {
      boolean isReverse = !node.name().equals(name);
      return Turn.print(answer.of(node.name(), isReverse ? name : Hosts.address(node), isReverse));
    }
    Origin origin = Origin.of(hosts, call);
    Peer peer = hosts.peer(origin, name).orElse(null);
    if (peer != null) {
      return peer.lookupFailure()
          .map(failure -> fail(call.tool(), name, failure))
          .orElseGet(
              () ->
                  Turn.print(
                      Text.lines(
                          peer.addresses().stream()
                              .map(each -> answer.of(peer.name(), each, each.equals(name))))));
    }
    boolean isInContainer = origin.isPod() || hosts.premises().compose().isPresent();
    if (hosts.isVirtual(name) || (isInContainer && !name.contains("."))) {
      return fail(call.tool(), name, NameResolution.Failure.NXDOMAIN);
    }
    throw args.error(
        name + " is neither a node, a service nor a site; other names are not supported in Skew");
  }

  private static Turn withHeader(ShellAnswer records) {
    String status = records.out().isEmpty() ? "NXDOMAIN\n" : "NOERROR\n\n;; ANSWER SECTION:\n";
    return records.exitCode() != 0
        ? Turn.done(records)
        : Turn.print(";; ->>HEADER<<- opcode: QUERY, status: " + status + records.out());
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
