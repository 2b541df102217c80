package dev.skew.serve.http.sandbox;

import dev.skew.kernel.text.JsonObject;
import dev.skew.kernel.text.Keyword;
import dev.skew.rehearse.drill.Claim;
import dev.skew.rehearse.drill.DrillLog;
import dev.skew.rehearse.drill.HiddenFault;
import dev.skew.rehearse.drill.UserImpact;
import dev.skew.rehearse.run.Run;
import dev.skew.rehearse.silence.SilenceAction;
import dev.skew.serve.sandbox.Presence;
import dev.skew.serve.sandbox.ResponderActivity;
import dev.skew.serve.sandbox.SandboxProtocol;
import dev.skew.serve.sandbox.SandboxRun;
import dev.skew.serve.sandbox.StoredCommand;
import dev.skew.training.room.Participant;
import dev.skew.training.room.Room;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.grammar.FaultGrammar;
import dev.skew.world.fault.nemesis.FaultEvent;
import dev.skew.world.host.DamageReport;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** What the trainer of a drill sees. It reveals the faults. Use it on the run's thread only. */
record TrainerDesk(SandboxRun run, SandboxProtocol.Description sandbox) {

  private static final int MAX_FEED = 200;

  private enum Kind implements Keyword {
    LINE,
    CHANGE,
    COMPLICATION,
    FAULT,
    ROUTINE
  }

  /** An entry of the feed. Those from the scenario's timeline have no author. */
  private record Activity(long atNanos, String who, Kind kind, String text) {

    void writeTo(JsonObject json) {
      json.putSeconds("at", atNanos).put("who", who).put("kind", kind.label()).put("text", text);
    }
  }

  void writeTo(JsonObject json) {
    DrillLog log = SandboxDrill.logOf(run, sandbox.plan(), sandbox.activity());
    List<HiddenFault> faults = run.drill().faults();
    json.putObjects(
            "participants", sandbox.activity().room().participants(), this::writeParticipant)
        .putObjects("feed", feed(), (out, each) -> each.writeTo(out))
        .put("explanation", DrillStatus.debrief(run))
        .putObjects("causes", faults, TrainerDesk::writeCause)
        .putObjects(
            "upcoming",
            run.drill().stakeholders(log, run.nowNanos()).upcoming(),
            (out, each) ->
                out.put("from", each.from()).put("text", each.text()).put("when", each.when()));
    run.drill()
        .impactAt(run.nowNanos())
        .ifPresent(impact -> writeImpact(json.putObject("impact"), impact));
  }

  private void writeParticipant(JsonObject json, Participant person) {
    Presence presence = sandbox.status().presence();
    person.writeTo(
        json,
        presence.isOnline(person.name()),
        sandbox.activity().team().isWithdrawn(person.name()));
    json.putIfPresent("lastRead", presence.lastRead(person.name()));
    sandbox.activity().lines().stream()
        .filter(each -> each.who().equals(person.name()))
        .reduce((earlier, later) -> later)
        .ifPresent(
            line ->
                json.putObject("lastLine")
                    .putSeconds("at", line.atNanos())
                    .put("text", line.text()));
  }

  private static void writeCause(JsonObject json, HiddenFault fault) {
    json.put("diagnosis", new Claim("", fault.startNanos(), fault.what(), fault.nodes()).words())
        .put("text", FaultGrammar.inWords(fault.command(), fault.nodes()))
        .putSeconds("startedAt", fault.startNanos());
    if (fault.isResolved()) {
      json.putSeconds("resolvedAt", fault.resolvedNanos());
    }
  }

  private static void writeImpact(JsonObject json, UserImpact impact) {
    json.put("level", impact.level().label())
        .put("failed", impact.failed())
        .put("total", impact.total())
        .put("seconds", impact.seconds());
  }

  private List<Activity> feed() {
    List<Activity> all = new ArrayList<>();
    for (ResponderActivity.Line each : sandbox.activity().lines()) {
      all.add(new Activity(each.atNanos(), each.who(), Kind.LINE, each.text()));
    }
    all.addAll(changes());
    all.sort(Comparator.comparingLong(Activity::atNanos));
    return all.subList(Math.max(0, all.size() - MAX_FEED), all.size());
  }

  /** What the run has performed, so without refused commands. */
  private List<Activity> changes() {
    Map<String, Integer> commandIndexes = new HashMap<>();
    for (int i = 0; i < run.commandCount(); i++) {
      commandIndexes.put(Run.commandId(i), i);
    }

    List<Activity> all = new ArrayList<>();
    for (SandboxRun.TimedFaultEvent each : run.faults()) {
      FaultEvent event = each.event();
      if (!(event instanceof FaultEvent.Injected injected) || !isChange(event.command().fault())) {
        continue;
      }
      String words = injected.inWords();
      Integer index = commandIndexes.get(event.entry());
      if (index == null) {
        all.add(
            new Activity(
                each.atNanos(),
                "",
                run.drill().isRoutine(event.entry()) ? Kind.ROUTINE : Kind.FAULT,
                words));
      } else if (index < sandbox.commands().size()) { // A later one came after this request.
        all.add(ofCommand(sandbox.commands().get(index), each.atNanos(), words));
      }
    }
    return all;
  }

  private static boolean isChange(Fault fault) {
    return !fault.isRead() && !(fault instanceof DamageReport || fault instanceof SilenceAction);
  }

  private static Activity ofCommand(StoredCommand command, long atNanos, String words) {
    String unnamed = command.byTrainer() ? Room.TRAINER : Room.ON_CALL;
    return new Activity(
        atNanos,
        command.by().isEmpty() ? unnamed : command.by(),
        command.byTrainer() ? Kind.COMPLICATION : Kind.CHANGE,
        words);
  }
}
