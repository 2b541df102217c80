package dev.skew.system.store;

import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.shell.Acts;
import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Dates;
import dev.skew.rehearse.shell.Hazard;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.Turn;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.RunbookAct;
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
          case "rebuild" -> rebuild(args.operand(1));
          case "flush" -> flush();
          case "drain" ->
              change(
                  new StorageAction.Drain(),
                  () -> session.node().storage().isFlushing(),
                  NodetoolChanges::noOutput);
          case "compact" ->
              change(
                  new StorageAction.Compact(keyspace()),
                  () -> session.node().storage().isCompacting(),
                  NodetoolChanges::noOutput);
          case "enableautocompaction" -> forAllKeyspaces(new StorageAction.EnableCompaction());
          case "disableautocompaction" -> forAllKeyspaces(new StorageFaults.DisableCompaction());
          case "setcompactionthroughput" ->
              change(new StorageAction.SetThroughput((long) number(1, 0, 999_999) << 20));
          case "enablehandoff" -> enableHandoff();
          case "disablehandoff" -> change(new StorageAction.Handoff(/* isEnabled= */ false));
          case "settimeout" ->
              change(
                  new StorageAction.SetTimeout(
                      StorageReports.isWrite(args), Duration.ofMillis(number(2, 1, 3_599_999))));
          case "decommission" -> new RingChanges(this).decommission();
          case "removenode" -> new RingChanges(this).remove(args.operand(1));
          case "assassinate" -> refuse("the node leaves the ring without a new copy of its rows");
          case "truncatehints" ->
              refuse(
                  "replicas never get the writes that they have missed, until they are repaired");
          case "join" -> new RingChanges(this).join();
          case "mergesiblings" -> merge(args);
          default -> null;
        });
  }

  static Turn noOutput() {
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

  private String keyspace() throws OptionException {
    String first = session.keyspace(session.keyspaces().get(0));
    return session.args().operand(1).isEmpty() ? "" : first;
  }

  /** A node has one commit log, so it flushes all keyspaces together. */
  private Turn flush() throws OptionException {
    session.keyspaces();
    return change(
        new StorageAction.Flush(),
        () -> session.node().storage().isFlushing(),
        NodetoolChanges::noOutput);
  }

  private Turn forAllKeyspaces(Fault command) throws OptionException {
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
    return change(new StorageAction.Handoff(/* isEnabled= */ true));
  }

  private Turn change(Fault command) {
    return change(command, () -> false, NodetoolChanges::noOutput);
  }

  private Turn change(Fault command, BooleanSupplier isBusy, Supplier<Turn> result) {
    return change(session.id(), command, isBusy, result);
  }

  /** Records a command for a node, and waits until the work that it starts has ended. */
  Turn change(NodeId node, Fault command, BooleanSupplier isBusy, Supplier<Turn> result) {
    return Acts.of(
        chaos(command).on(node),
        outcome ->
            outcome.isDone()
                ? await(isBusy, result, session.nowNanos() + MAX_WAIT_NANOS)
                : failure(outcome.said()));
  }

  private Turn await(BooleanSupplier isBusy, Supplier<Turn> result, long deadlineNanos) {
    return new Turn.Sleep(
        POLL,
        () -> {
          if (!session.isConnected()) {
            return failure("JMX connection closed; the node has stopped");
          }
          if (!isBusy.getAsBoolean()) {
            return result.get();
          }
          return session.nowNanos() < deadlineNanos
              ? await(isBusy, result, deadlineNanos)
              : failure("stopped waiting after 10 minutes; the work continues on the node");
        });
  }

  private Turn repair() throws OptionException {
    List<Integer> keyspaces = session.keyspaces();
    StorageAction repair = new StorageAction.Repair(keyspace(), session.args().has("-pr"));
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
            repair,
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
    return Dates.format(session.hosts().premises().dateNanos(session.id()), "[%F %T,%3N] ")
        + line
        + "\n";
  }

  private Turn rebuild(String datacenter) throws OptionException {
    List<String> known =
        session.members().stream()
            .map(each -> session.hosts().machine(each).region().name())
            .distinct()
            .toList();
    if (!datacenter.isEmpty() && !known.contains(datacenter)) {
      throw session
          .args()
          .error(
              "Provided datacenter '%s' is not a valid datacenter, available datacenters are: %s"
                  .formatted(datacenter, String.join(",", known)));
    }
    return change(
        new StorageAction.Rebuild(),
        () -> session.node().status().isRepairing(),
        () ->
            session
                .node()
                .streamError()
                .map(cause -> failure("Error while rebuilding node: " + cause.text()))
                .orElseGet(NodetoolChanges::noOutput));
  }

  /** An error of the node, as opposed to one in the arguments. */
  static Turn failure(String message) {
    return Turn.fail(2, "error: " + message);
  }

  /** The commands that lose data, and that are not simulated. */
  private Turn refuse(String consequence) {
    String command = "nodetool " + session.args().operand(0);
    return Hazard.serious(session.id().name(), "ran " + command, consequence).refuse(command);
  }

  private static Turn merge(Arguments args) throws OptionException {
    String keep = args.value("--keep", "newest");
    if (!Stream.of(keep, args.operand(1)).allMatch(each -> each.matches("([a-zA-Z][\\w.-]{0,62})?"))
        || keep.isEmpty()
        || !args.operand(2).matches("([a-zA-Z0-9][\\w.:-]{0,127})?")) {
      throw args.error(
          "expected [--keep POLICY] [KEYSPACE [KEY]], such as --keep union carts carts:7");
    }
    Fault merge = new RunbookAct.Merge(args.operand(1), args.operand(2), keep);
    return Acts.of(chaos(merge), "", "nodetool: ");
  }
}
