package dev.skew.system.store;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.monitor.KubeNode;
import dev.skew.rehearse.shell.Acts;
import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Dates;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.Turn;
import dev.skew.world.quorum.RepairEvent;
import dev.skew.world.topology.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The nodetool commands that change a node; like the real ones, they block until done. */
record NodetoolChanges(NodetoolSession session) {

  private static final Duration POLL = Duration.ofMillis(200);
  private static final long MAX_WAIT_NANOS = 10 * SimTime.MINUTE;

  Optional<Turn> of(String command) throws OptionException {
    Arguments args = session.args();
    return Optional.ofNullable(
        switch (command) {
          case "repair" -> repair();
          case "flush" -> flush();
          case "drain" ->
              change(
                  "drain", () -> session.node().storage().isFlushing(), NodetoolChanges::noOutput);
          case "compact" ->
              change(
                  "compact" + keyspaceFlag(),
                  () -> session.node().storage().isCompacting(),
                  NodetoolChanges::noOutput);
          case "enableautocompaction" -> forAllKeyspaces("enable-compaction");
          case "disableautocompaction" -> forAllKeyspaces("disable-compaction");
          case "setcompactionthroughput" ->
              change("set-throughput --throughput " + number(1, 0, 999_999) + "MiB");
          case "enablehandoff" -> enableHandoff();
          case "disablehandoff" -> change("handoff --off");
          case "settimeout" ->
              change(
                  "set-timeout"
                      + (StorageReports.isWrite(args) ? " --write" : "")
                      + " --to "
                      + number(2, 1, 3_599_999)
                      + "ms");
          case "decommission" -> quarantine(session.id(), args.has("-f") ? " --force" : "");
          case "removenode" -> remove(args.operand(1));
          case "join" -> join();
          case "mergesiblings" -> merge(args);
          default -> null;
        });
  }

  private static Turn noOutput() {
    return Turn.print("");
  }

  private int number(int position, int min, int max) throws OptionException {
    String text = session.args().operand(position);
    if (!text.matches("\\d{1,9}") || Integer.parseInt(text) < min || Integer.parseInt(text) > max) {
      throw session
          .args()
          .error(
              "%s requires an integer from %d to %d, got '%s'"
                  .formatted(session.args().operand(0), min, max, text));
    }
    return Integer.parseInt(text);
  }

  private String keyspaceFlag() throws OptionException {
    String first = session.keyspace(session.keyspaces().get(0));
    return session.args().operand(1).isEmpty() ? "" : " --keyspace " + first;
  }

  /** A node has one commit log, so it flushes all keyspaces together. */
  private Turn flush() throws OptionException {
    session.keyspaces();
    return change("flush", () -> session.node().storage().isFlushing(), NodetoolChanges::noOutput);
  }

  private Turn forAllKeyspaces(String command) throws OptionException {
    if (session.keyspaces().size() < session.settings().keyspaces().size()) {
      throw session
          .args()
          .error(
              "a setting for one keyspace is not supported in the simulation; omit the keyspace");
    }
    return change(command);
  }

  private Turn enableHandoff() throws OptionException {
    if (session.settings().repair().hints().windowNanos() == 0) {
      throw session
          .args()
          .error(
              "the scenario has no hinted handoff, so enabling it is not supported in the simulation");
    }
    return change("handoff");
  }

  private Turn change(String command) {
    return change(command, () -> false, NodetoolChanges::noOutput);
  }

  private Turn change(String command, BooleanSupplier isBusy, Supplier<Turn> result) {
    return Acts.of(
        "chaos store " + command + " --nodes " + session.id(),
        outcome ->
            outcome.isDone()
                ? await(isBusy, result, session.nowNanos() + MAX_WAIT_NANOS)
                : Turn.fail(2, "error: " + outcome.said()));
  }

  private Turn await(BooleanSupplier isBusy, Supplier<Turn> result, long deadlineNanos) {
    return new Turn.Sleep(
        POLL,
        () -> {
          if (!session.isConnected()) {
            return Turn.fail(2, "error: JMX connection closed; the node has stopped");
          }
          if (!isBusy.getAsBoolean()) {
            return result.get();
          }
          return session.nowNanos() < deadlineNanos
              ? await(isBusy, result, deadlineNanos)
              : Turn.fail(
                  2, "error: stopped waiting after 10 minutes; the work continues on the node");
        });
  }

  private Turn repair() throws OptionException {
    List<Integer> keyspaces = session.keyspaces();
    String scope = keyspaceFlag() + (session.args().has("-pr") ? " --primary-range" : "");
    long startNanos = session.nowNanos();
    String started =
        keyspaces.stream()
            .map(
                each ->
                    stamped(
                        "Starting repair command, repairing keyspace %s with repair options (primary range: %b, incremental: false)"
                            .formatted(session.keyspace(each), session.args().has("-pr"))))
            .collect(Collectors.joining());
    return change(
            "repair" + scope,
            () -> session.node().status().isRepairing(),
            () -> repairResult(keyspaces, startNanos))
        .andThen(result -> Turn.done(ShellAnswer.of(started).then(result)));
  }

  private Turn repairResult(List<Integer> keyspaces, long startNanos) {
    List<RepairEvent> results =
        keyspaces.stream()
            .flatMap(each -> session.node().activity().table(each).lastRepair().stream())
            .toList();
    ShellAnswer text =
        ShellAnswer.of(
            results.stream()
                .map(each -> stamped(MaintenanceLogLines.text(each)))
                .collect(Collectors.joining()));
    if (results.size() < keyspaces.size()
        || results.stream().anyMatch(RepairEvent.Failed.class::isInstance)) {
      return Turn.done(text.then(ShellAnswer.failure(2, "error: Repair job has failed")));
    }
    long seconds = (session.nowNanos() - startNanos) / SimTime.SECOND;
    return Turn.done(
        text.then(
            ShellAnswer.of(
                stamped("Repair completed successfully")
                    + stamped("Repair command finished in " + seconds + " seconds"))));
  }

  private String stamped(String line) {
    String time =
        Dates.iso(session.hosts().premises().dateNanos(session.id()) / SimTime.MILLISECOND);
    return "[" + time.replace('T', ' ').replace('.', ',').replace("Z", "") + "] " + line + "\n";
  }

  private static Turn quarantine(NodeId node, String flags) {
    return Acts.of("chaos node quarantine --node " + node + flags, "", "nodetool: ");
  }

  private Turn remove(String hostId) throws OptionException {
    NodeId node =
        session.deployment().members().stream()
            .filter(each -> NodetoolSession.hostId(each).equals(hostId))
            .findFirst()
            .orElseThrow(
                () -> session.args().error("Host ID not found; nodetool status lists them"));
    if (node.equals(session.id()) || !session.node().suspects().contains(node)) {
      throw session
          .args()
          .error(
              "Node /"
                  + KubeNode.address(node)
                  + " is alive and owns this ID. Use decommission command to remove it from the ring");
    }
    return quarantine(node, "");
  }

  private Turn join() throws OptionException {
    if (!session.deployment().store().isQuarantined(session.id())) {
      throw session.args().error("This node has already joined the ring.");
    }
    return quarantine(session.id(), " --lift");
  }

  private static Turn merge(Arguments args) throws OptionException {
    String keep = args.value("--keep", "newest");
    if (!Stream.of(keep, args.operand(1)).allMatch(each -> each.matches("([a-zA-Z][\\w.-]{0,62})?"))
        || keep.isEmpty()
        || !args.operand(2).matches("([a-zA-Z0-9][\\w.:-]{0,127})?")) {
      throw args.error(
          "expected [--keep POLICY] [KEYSPACE [KEY]], such as --keep union carts carts:7");
    }
    String scope =
        (args.operand(1).isEmpty() ? "" : " --keyspace " + args.operand(1))
            + (args.operand(2).isEmpty() ? "" : " --key " + args.operand(2));
    return Acts.of("chaos store merge --keep " + keep + scope, "", "nodetool: ");
  }
}
