package dev.skew.system.host.tools;

import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Turn;
import dev.skew.world.host.Neighbor;
import dev.skew.world.host.NetworkCounters;
import dev.skew.world.host.NetworkInterface;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** {@code ss} and {@code netstat}. The ports and queues of single connections are not simulated. */
record Connections(Node node, Arguments args) {

  private static final int BACKLOG = 4096;
  private static final int MAX_ROWS = 20_000;
  private static final Pattern FILTER =
      Pattern.compile("(?:state (\\S+) ?)?(?:\\(? ?(?:sport (?:=|==|eq)|src) :(\\d+) ?\\)?)?");

  static final List<ToolSpec> ALL =
      List.of(
          Node.tool(
              "ss",
              "list a node's TCP sockets",
              "-tlnp [sport = :PORT]\n-tanp [state established|listening|time-wait]\n-s",
              options("ss")
                  .flags("-s --summary", "-H --no-header")
                  .unsupported(
                      "-i --info -e --extended -m --memory -o --options -x --unix -6 -K --kill"),
              (node, args) -> new Connections(node, args).ss()),
          Node.tool(
              "netstat",
              "list a node's TCP sockets, in the format of net-tools",
              "-tlnp\n-tanp\n-i\n-s",
              options("netstat")
                  .flags("-s --statistics", "-i --interfaces")
                  .unsupported("-r -e -o -c -x -6"),
              (node, args) -> new Connections(node, args).netstat()));

  /** A state, with its names in the two tools. */
  private enum State {
    LISTENING("LISTEN", "LISTEN"),
    ESTABLISHED("ESTAB", "ESTABLISHED"),
    TIME_WAIT("TIME-WAIT", "TIME_WAIT");

    private final String inSs;
    private final String inNetstat;

    State(String inSs, String inNetstat) {
      this.inSs = inSs;
      this.inNetstat = inNetstat;
    }
  }

  private record Socket(State state, String local, String peer, Optional<Task> process) {}

  private static Options options(String tool) {
    return Options.gnu(tool)
        .flags("-t --tcp", "-u --udp", "-l --listening", "-a --all", "-n --numeric")
        .flags("-p --processes", "-4 --ipv4");
  }

  private Turn ss() throws OptionException {
    if (args.has("-s")) {
      return summary();
    }
    Matcher filter = FILTER.matcher(String.join(" ", args.operands()));
    if (!filter.matches()) {
      throw args.error("only the filters state STATE and sport = :PORT are supported");
    }
    List<State> states = filter.group(1) == null ? states() : states(filter.group(1));
    String port = filter.group(2);
    if (port != null && !states.equals(List.of(State.LISTENING))) {
      throw args.error("a port filter is supported only for listening sockets");
    }
    // A filter for one state leaves out the column.
    boolean hasState = filter.group(1) == null || states.size() > 1;
    String header =
        Text.format(
            "%sRecv-Q Send-Q %19s %19s Process\n",
            hasState ? "State     " : "", "Local Address:Port", "Peer Address:Port");
    return print(
        args.has("-H") ? "" : header,
        sockets(states).filter(each -> port == null || each.local().endsWith(":" + port)),
        each ->
            Text.format(
                "%s%-13s %19s %19s%s",
                hasState ? Text.format("%-10s", each.state().inSs) : "",
                each.state() == State.LISTENING ? "0      " + BACKLOG : "-      -",
                each.local(),
                each.peer(),
                process(
                    each, task -> " users:((\"" + task.name() + "\",pid=" + task.pid() + "))")));
  }

  private Turn interfaces() {
    NetworkInterface nic = node.os().network();
    NetworkCounters counters = nic.counters();
    return Turn.print(
        "Kernel Interface table\nIface             MTU    RX-OK RX-ERR RX-DRP RX-OVR    TX-OK TX-ERR TX-DRP TX-OVR Flg\n"
            + Text.format(
                "eth0             1500 %8d %6d %6d 0      %8d %6d %6d      0 BMRU",
                counters.receivedPackets(),
                nic.receiveErrors(),
                counters.receiveDrops(),
                counters.sentPackets(),
                nic.sendErrors(),
                counters.sendDrops()));
  }

  private Turn statistics() {
    NetworkCounters counters = node.os().network().counters();
    String out =
        Text.format(
            """
        Tcp:
            %d connections established
            %d segments received
            %d segments sent out
            %d segments retransmitted
            %d bad segments received
        """,
            established(),
            counters.receivedPackets(),
            counters.sentPackets() - counters.retransmissions(),
            counters.retransmissions(),
            counters.checksumErrors());
    return Turn.done(new ShellAnswer(out, "note: only these counters are simulated\n", 0));
  }

  private Turn netstat() throws OptionException {
    if (args.has("-s") || args.has("-i")) {
      return args.has("-s") ? statistics() : interfaces();
    }
    String scope = scopeTitle();
    String header =
        "Active Internet connections ("
            + scope
            + ")\nProto Recv-Q Send-Q Local Address           Foreign Address         State      "
            + (args.has("-p") ? " PID/Program name\n" : "\n");
    return print(
        header,
        sockets(args.has("-a") || args.has("-l") ? states() : states("connected")),
        each ->
            Text.format(
                "tcp   %13s %-23s %-23s %-11s%s",
                each.state() == State.LISTENING ? "0      0" : "-      -",
                each.local(),
                each.peer(),
                each.state().inNetstat,
                process(each, task -> " " + task.pid() + "/" + task.name())));
  }

  private String scopeTitle() {
    if (args.has("-a")) {
      return "servers and established";
    }
    return args.has("-l") ? "only servers" : "w/o servers";
  }

  private String process(Socket socket, Function<Task, String> format) {
    return args.has("-p") ? socket.process().map(format).orElse("") : "";
  }

  private Turn print(String header, Stream<Socket> sockets, Function<Socket, String> format)
      throws OptionException {
    if (args.has("-u") && !args.has("-t")) {
      throw args.error("UDP sockets are not simulated");
    }
    List<Socket> shown = sockets.limit(MAX_ROWS).toList();
    String note = noteOn(shown);
    return Turn.done(
        new ShellAnswer(header + Text.lines(shown.stream().map(format)), "", 0)
            .then(ShellAnswer.failure(0, note)));
  }

  private String noteOn(List<Socket> shown) {
    if (shown.size() == MAX_ROWS) {
      return node.call().tool() + ": showing " + MAX_ROWS + " sockets; ss -s counts them all";
    }
    return shown.stream().allMatch(each -> each.state() == State.LISTENING)
        ? ""
        : "note: Skew simulates ports only for listening sockets";
  }

  private Turn summary() {
    long open = Sockets.listeners(node).size() + established();
    long waiting = node.os().network().closedConnections();
    return Turn.print(
        Text.format(
            "Total: %d\nTCP:   %d (estab %d, closed %d, orphaned 0, timewait %d)",
            open, open + waiting, established(), waiting, waiting));
  }

  private long established() {
    return node.os().server().usage().connections()
        + node.os().neighbors().stream().mapToLong(Neighbor::connections).sum();
  }

  private List<State> states() {
    return args.has("-a")
        ? List.of(State.values())
        : List.of(args.has("-l") ? State.LISTENING : State.ESTABLISHED);
  }

  private List<State> states(String name) throws OptionException {
    return switch (name.toLowerCase(Locale.ROOT)) {
      case "all" -> List.of(State.values());
      case "connected" -> List.of(State.ESTABLISHED, State.TIME_WAIT);
      case "listening" -> List.of(State.LISTENING);
      case "established" -> List.of(State.ESTABLISHED);
      case "time-wait" -> List.of(State.TIME_WAIT);
      default ->
          throw args.error("only the states established, listening and time-wait are supported");
    };
  }

  private Stream<Socket> sockets(List<State> states) {
    return states.stream().flatMap(this::sockets);
  }

  /** Of the established connections, only the streams to peers have a known address. */
  private Stream<Socket> sockets(State state) {
    if (state == State.LISTENING) {
      return Sockets.listeners(node).stream()
          .map(
              each ->
                  new Socket(
                      state, "0.0.0.0:" + each.port(), "0.0.0.0:*", Optional.of(each.process())));
    }
    String local = Hosts.address(node.id()) + ":*";
    if (state == State.TIME_WAIT) {
      return Stream.generate(() -> new Socket(state, local, "*:*", Optional.empty()))
          .limit(Math.min(MAX_ROWS, node.os().network().closedConnections()));
    }
    Optional<Task> server =
        Task.list(node).stream().filter(each -> each.kind() == Task.Kind.SERVER).findFirst();
    List<String> peers = new ArrayList<>();
    node.os().server().connectedPeers().forEach(peer -> peers.add(Hosts.address(peer)));
    long own = node.os().server().usage().connections();
    peers.addAll(Collections.nCopies((int) Math.max(0, own - peers.size()), "*"));
    Stream<Socket> others =
        Task.list(node).stream()
            .flatMap(
                task ->
                    Collections.nCopies(
                        Math.min(
                            MAX_ROWS,
                            Lsof.neighbor(node, task).map(Neighbor::connections).orElse(0)),
                        new Socket(state, local, "*:*", Optional.of(task)))
                        .stream());
    return Stream.concat(
        peers.stream().map(peer -> new Socket(state, local, peer + ":*", server)), others);
  }
}
