package dev.skew.map.trial;

import dev.skew.rehearse.assume.SettingValue;
import dev.skew.rehearse.monitor.Packed;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.Workload;
import dev.skew.world.fault.FaultSyntaxException;
import dev.skew.world.fault.TimelineEntry;
import dev.skew.world.fault.grammar.FaultGrammar;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Asks another process for a run. That process has the same experiments, so the order holds only
 * how the trial differs from the scenario of its experiment.
 *
 * @param digest the digest of the run's key, with which the other process checks that it has the
 *     same run
 */
public record TrialOrder(TuningTrial trial, String digest) {

  byte[] toBytes() {
    Scenario scenario = trial.scenario();
    Packed.Out out = new Packed.Out().text(digest).text(scenario.name());
    out.list(scenario.timeline(), each -> writeEntry(each, out));
    out.number(scenario.duration().toNanos());
    out.list(
        scenario.workloads(),
        each -> out.optional(Optional.ofNullable(each.stop()), stop -> out.number(stop.toNanos())));
    out.number(trial.seed()).flag(trial.isHeldOut());
    out.optional(trial.fault(), each -> out.text(each.label()));
    out.optional(trial.event(), each -> writeEvent(each, out));
    out.optional(trial.shortcut(), each -> writeShortcut(each, out));
    out.optional(trial.variant(), each -> out.list(each.values(), value -> out.text(value.text())));
    return out.toBytes();
  }

  /**
   * Returns empty if none of the experiments can have the trial.
   *
   * @param variants gives the system with some values, if it has those settings
   */
  public static Optional<TrialOrder> read(
      byte[] bytes,
      List<Experiment> experiments,
      List<AimedEvent> events,
      Function<List<SettingValue>, Optional<Variant>> variants) {
    Packed.In in = new Packed.In(bytes);
    String digest = in.text();
    String name = in.text();
    List<AimedEvent> own = events.stream().filter(each -> each.scenario().equals(name)).toList();
    return experiments.stream()
        .filter(each -> each.scenario().name().equals(name))
        .findFirst()
        .flatMap(each -> readTrial(in, each, own))
        .map(trial -> trial.withVariant(readValues(in).flatMap(variants)))
        .map(trial -> new TrialOrder(trial, digest));
  }

  private static Optional<TuningTrial> readTrial(
      Packed.In in, Experiment experiment, List<AimedEvent> events) {
    Scenario base = experiment.scenario();
    List<TimelineEntry> timeline = in.list(() -> readEntry(in));
    Duration duration = readDuration(in);
    if (in.count() != base.workloads().size()) {
      return Optional.empty();
    }
    List<Workload> workloads = new ArrayList<>();
    for (Workload each : base.workloads()) {
      workloads.add(each.withStop(in.optional(() -> readDuration(in)).orElse(null)));
    }
    return Optional.of(
        new TuningTrial(
            Experiment.variant(base, timeline, duration, workloads),
            in.number(),
            in.flag(),
            in.optional(in::text).flatMap(label -> faultOf(experiment, label)),
            in.optional(() -> readEvent(in, events)),
            in.optional(() -> readShortcut(in)),
            Optional.empty()));
  }

  private static Optional<List<SettingValue>> readValues(Packed.In in) {
    return in.optional(() -> in.list(() -> SettingValue.parse(in.text())));
  }

  private static Optional<NamedFault> faultOf(Experiment experiment, String label) {
    return experiment.faults().keySet().stream()
        .filter(each -> each.label().equals(label))
        .findFirst();
  }

  private static void writeEntry(TimelineEntry entry, Packed.Out out) {
    out.text(entry.id())
        .number(entry.window().from().toNanos())
        .number(entry.window().to().toNanos());
    out.optional(
        Optional.ofNullable(entry.repeat()),
        each -> out.number(each.every().toNanos()).number(each.until().toNanos()));
    out.text(FaultGrammar.render(entry.script())).text(entry.comment());
    out.flag(entry.benign()).decimal(entry.perWeek()).text(entry.cause());
  }

  private static TimelineEntry readEntry(Packed.In in) {
    try {
      return new TimelineEntry(
          in.text(),
          new TimelineEntry.Window(readDuration(in), readDuration(in)),
          in.optional(() -> new TimelineEntry.Repeat(readDuration(in), readDuration(in)))
              .orElse(null),
          FaultGrammar.parse(in.text()),
          in.text(),
          in.flag(),
          in.decimal(),
          in.text());
    } catch (FaultSyntaxException e) {
      throw new IllegalStateException("a rendered command cannot be parsed", e);
    }
  }

  private static void writeEvent(TuningTrial.Event event, Packed.Out out) {
    out.text(event.label()).decimal(event.perWeek()).number(event.fromMillis());
    out.list(event.missedScrapes(), out::text);
    out.optional(event.aimed(), each -> out.text(each.fault().name()));
  }

  private static TuningTrial.Event readEvent(Packed.In in, List<AimedEvent> events) {
    return new TuningTrial.Event(
        in.text(),
        in.decimal(),
        in.number(),
        in.list(in::text),
        in.optional(in::text)
            .flatMap(
                name ->
                    events.stream().filter(each -> each.fault().name().equals(name)).findFirst()));
  }

  private static void writeShortcut(Shortcut shortcut, Packed.Out out) {
    out.number(shortcut.skippedMillis()).number(shortcut.delayMillis());
    out.optional(
        shortcut.end(),
        end ->
            out.number(end.fromMillis())
                .number(end.minMillis())
                .number(end.periodMillis())
                .number(end.jobCycleMillis()));
  }

  private static Shortcut readShortcut(Packed.In in) {
    return new Shortcut(
        in.number(),
        in.number(),
        in.optional(
            () -> new Shortcut.EarlyEnd(in.number(), in.number(), in.number(), in.number())));
  }

  private static Duration readDuration(Packed.In in) {
    return Duration.ofNanos(in.number());
  }
}
