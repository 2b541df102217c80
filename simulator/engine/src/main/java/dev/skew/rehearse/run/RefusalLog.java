package dev.skew.rehearse.run;

import dev.skew.kernel.Reason;
import dev.skew.kernel.Trace;
import dev.skew.kernel.TraceEvent;
import dev.skew.rehearse.measure.ExpectedRefusals;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.silence.SilenceAction;
import dev.skew.rehearse.simulation.RefusedCommand;
import dev.skew.rehearse.simulation.TimedCommand;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.FaultScope;
import dev.skew.world.fault.FaultScript;
import dev.skew.world.fault.Refusal;
import dev.skew.world.fault.nemesis.FaultEvent;
import dev.skew.world.fault.spi.FaultTypes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Collects the refused commands of a run, and tells the invalid ones from the others. */
final class RefusalLog {

  /** The limit for invalid commands, and separately for the others, which must not hide them. */
  private static final int MAX_LISTED = 50;

  private final RunCommands commands;
  private final FaultScope cluster;
  private final ExpectedRefusals expected;
  private final boolean isUnsupportedInvalid;
  private final List<RefusedCommand> refusals = new ArrayList<>();

  /** For each name in an accepted command, the entry that used it first. */
  private final Map<String, String> firstUses = new HashMap<>(); // never iterated

  RefusalLog(RunCommands commands, FaultScope cluster, Scenario scenario) {
    this.expected = new ExpectedRefusals(scenario);
    this.isUnsupportedInvalid = ModelFeature.UNSUPPORTED_IS_INVALID.isIn(scenario.model());
    this.commands = commands;
    this.cluster = cluster;
  }

  void listenTo(Trace trace) {
    trace.listen(this::onTrace, List.of(FaultEvent.class));
  }

  /** The refused commands, in time order. */
  List<RefusedCommand> list() {
    return List.copyOf(refusals);
  }

  private void onTrace(long atNanos, TraceEvent traced) {
    TraceEvent event = traced instanceof FaultEvent fault ? commands.withChosenId(fault) : traced;
    if (event instanceof FaultEvent.Injected injected) {
      Fault fault = injected.command().fault();
      FaultTypes.of(fault)
          .verb()
          .textValues(fault)
          .forEach(name -> firstUses.putIfAbsent(name, injected.entry()));
    } else if (event instanceof FaultEvent.Refused refused) {
      add(atNanos, refused, refused.cause(), isExpected(traced));
    } else if (event instanceof FaultEvent.Answered answered && !answered.done()) {
      add(atNanos, answered, answered.reply(), isExpected(traced));
    }
  }

  /** A frozen model excuses no refusal for being expected. */
  private boolean isExpected(TraceEvent refusal) {
    return isUnsupportedInvalid && expected.unexpectedFailure((FaultEvent) refusal).isEmpty();
  }

  private void add(long atNanos, FaultEvent event, Reason reason, boolean isExpected) {
    Fault fault = event.command().fault();
    if (fault.isTelemetryOnly() && !(fault instanceof SilenceAction)) {
      return;
    }
    boolean isInvalid = !isExpected && isInvalid(event, reason);
    if (refusals.stream().filter(each -> each.invalid() == isInvalid).count() < MAX_LISTED) {
      refusals.add(new RefusedCommand(atNanos, event.line(), reason.text(), isInvalid));
    }
  }

  private boolean isInvalid(FaultEvent event, Reason reason) {
    Optional<TimedCommand> command = commands.executedAs(event.entry());
    if (command.filter(TimedCommand::byResponder).isPresent()) {
      return false;
    }
    boolean canNeverWork =
        isUnsupportedInvalid ? reason.isUnsupported() : reason.is(Refusal.UNKNOWN_NAME);
    if (canNeverWork || refersToNothing(event, reason)) {
      return true;
    }
    // The scenario's own commands passed these checks when it was read.
    return command.isPresent() && !commands.problemsOf(FaultScript.of(event.command())).isEmpty();
  }

  /** A name that is absent now has existed if another command has created, used or removed it. */
  private boolean refersToNothing(FaultEvent event, Reason reason) {
    Fault fault = event.command().fault();
    return FaultTypes.of(fault)
        .absentName(fault, reason, cluster)
        .filter(name -> firstUses.getOrDefault(name, event.entry()).equals(event.entry()))
        .isPresent();
  }
}
