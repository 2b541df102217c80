package dev.skew.system.host.tools;

import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.Steps;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Turn;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/** The listening sockets of a node, and {@code nc -z}. */
final class Sockets {

  private static final int MAX_PORTS = 100;

  /** Linux gives up a connection attempt after six retries. */
  private static final String CONNECT_TIMEOUT_SECONDS = "127";

  private static final Options NC =
      Options.gnu("nc").flags("-z", "-v", "-n", "-4").values("-w").unsupported("-l -u -6 -p -k -q");

  /** A listening TCP socket. */
  record Listener(int port, Task process) {}

  static final List<ToolSpec> ALL =
      List.of(
          ToolSpec.of(
              "nc",
              "check whether a port accepts connections",
              "ssh NODE nc -z [-v] [-w SECONDS] OTHER PORT...\n",
              NC,
              (session, call, args) -> nc(session.hosts(), call, args)));

  private Sockets() {}

  static List<Listener> listeners(Node node) {
    return Task.list(node).stream()
        .flatMap(task -> task.process().ports().stream().map(port -> new Listener(port, task)))
        .toList();
  }

  private static Turn nc(Hosts hosts, Call call, Arguments args) throws OptionException {
    if (!args.has("-z") || args.operands().size() < 2) {
      throw args.error("only nc -z NODE PORT is supported");
    }
    Route route =
        Route.of(hosts, call, args.operand(0))
            .filter(each -> hosts.machine(each.to()).handle() != null)
            .orElseThrow(
                () ->
                    args.error(
                        "getaddrinfo for host \""
                            + args.operand(0)
                            + "\" port "
                            + args.operand(1)
                            + ": Name or service not known"));
    List<Integer> ports = ports(args);
    double timeoutSeconds = Text.number(args, args.value("-w", CONNECT_TIMEOUT_SECONDS), 1, 3600);
    List<Integer> open = new ArrayList<>();
    return Steps.each(
            ports,
            port ->
                connect(
                    route,
                    1,
                    timeoutSeconds,
                    isReached -> {
                      boolean isOpen =
                          isReached
                              && listeners(new Node(hosts, route.to(), call)).stream()
                                  .anyMatch(each -> each.port() == port);
                      if (isOpen) {
                        open.add(port);
                      }
                      return Turn.fail(
                          0, args.has("-v") ? report(route, port, isReached, isOpen) : "");
                    }))
        .andThen(answer -> Turn.done(answer.withExitCode(open.isEmpty() ? 1 : 0)));
  }

  /** The operands are ports or ranges of ports. */
  private static List<Integer> ports(Arguments args) throws OptionException {
    List<Integer> ports = new ArrayList<>();
    for (String operand : args.operandsFrom(1)) {
      String[] ends = operand.split("-", 2);
      int first = (int) Text.number(args, ends[0], 1, 65_535);
      int last = (int) Text.number(args, ends[ends.length - 1], first, 65_535);
      if (ports.size() + last - first >= MAX_PORTS) {
        throw args.error("at most " + MAX_PORTS + " ports are supported");
      }
      IntStream.rangeClosed(first, last).forEach(ports::add);
    }
    return ports;
  }

  private static String report(Route route, int port, boolean isReached, boolean isOpen) {
    return isOpen
        ? "Connection to " + route.nameAndAddress() + " " + port + " port [tcp/*] succeeded!"
        : "nc: connect to "
            + route.nameAndAddress()
            + " port "
            + port
            + " (tcp) "
            + (isReached ? "failed: Connection refused" : "timed out: Operation now in progress");
  }

  /** Sends SYNs with exponential backoff until one is answered or the time is up. */
  private static Turn connect(
      Route route, double backoffSeconds, double secondsLeft, Function<Boolean, Turn> then) {
    if (secondsLeft <= 0 || route.echoNanos().isPresent()) {
      return then.apply(secondsLeft > 0);
    }
    return new Turn.Sleep(
        Text.seconds(Math.min(backoffSeconds, secondsLeft)),
        () -> connect(route, 2 * backoffSeconds, secondsLeft - backoffSeconds, then));
  }
}
