package dev.skew.incidents.analysis;

import dev.skew.incidents.document.Documents;
import dev.skew.incidents.document.Incident;
import dev.skew.incidents.document.IncidentClock;
import dev.skew.incidents.document.StoryShift;
import dev.skew.incidents.document.TimelineChange;
import dev.skew.kernel.SimTime;
import dev.skew.rehearse.incident.ImpactChange;
import dev.skew.rehearse.incident.impact.Ending;
import dev.skew.rehearse.incident.impact.Topic;
import dev.skew.rehearse.run.DrillTraffic;
import dev.skew.rehearse.scenario.MeasureType;
import dev.skew.rehearse.scenario.Story;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.whatif.ComparisonJson;
import dev.skew.rehearse.whatif.MeasureDifference;
import dev.skew.runs.input.BadInputException;
import dev.skew.world.fault.Quantities;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The incident as it happened, compared with a run in which the response comes sooner or later.
 *
 * @param sooner the shift, in seconds of the incident's own time; negative for later
 * @param verdict null in a result of an earlier release, as is the check
 * @param check the check of the run as it happened
 * @param duration the duration of both runs, in virtual seconds
 * @param outcomes null unless action items are compared instead
 * @param whatHelps whether the settings on the path of the cause were tried; null in results of
 *     version 1.0.0
 */
public record WhatIf(
    long seed,
    @Nullable String verdict,
    @Nullable Check check,
    double sooner,
    double duration,
    List<Move> moves,
    List<Difference> measures,
    List<Curve> curves,
    List<String> warnings,
    @Nullable List<ItemOutcome> outcomes,
    @Nullable Boolean whatHelps) {

  /** A shift is run beside the incident as it happened. */
  static final int RUNS = 2;

  private static final int MAX_LISTED_CHANGES = 20;

  public record Move(String id, String description, double from, double to) {
    /** A step that waits is moved from the time that it had in the run. */
    static Move of(TimelineChange change, long toNanos, MonitoredRun run) {
      long fromNanos =
          change.waits() ? change.atNanos() + run.waitedNanos(change.step()) : change.atNanos();
      return new Move(
          change.id(),
          change.description(),
          Documents.seconds(fromNanos),
          Documents.seconds(fromNanos + toNanos - change.atNanos()));
    }
  }

  /**
   * A measure that differs.
   *
   * @param change {@code better}, {@code worse} or {@code other}
   * @param notable false for a difference of less than a tenth
   */
  public record Difference(
      String name,
      String meaning,
      String unit,
      @Nullable Double base,
      @Nullable Double shifted,
      String change,
      boolean notable) {

    /** Both values, as in "3m instead of 8m". */
    public String describe() {
      return ReportChart.format(shifted, unit) + " instead of " + ReportChart.format(base, unit);
    }
  }

  /** The shift in words. The report reads it, as it does {@link #notableMeasures}. */
  public String shift() {
    return ReportChart.format(Math.abs(sooner), "seconds") + (sooner > 0 ? " sooner" : " later");
  }

  public List<Difference> notableMeasures() {
    return measures.stream().filter(Difference::notable).toList();
  }

  /** Validates the shift without simulating anything. */
  static Work<WhatIf> prepare(Incident incident, Shift shift, long seed) {
    Duration sooner = shift.sooner();
    RunRequest recorded = incident.request(seed);
    long faultNanos = TimelineChange.requireFault(recorded.scenario());
    Map<TimelineChange, Long> newNanos = new LinkedHashMap<>();
    IncidentClock clock = incident.clock();
    for (TimelineChange change : select(incident, shift.changes())) {
      long shifted = clock.virtualNanos(clock.offsetNanos(change.atNanos()) - sooner.toNanos());
      if (!change.waits()) {
        requireAfterCause(clock, faultNanos, change, shifted);
      }
      newNanos.put(change, shifted);
    }
    RunRequest base = extended(recorded, newNanos);
    Story moved = StoryShift.apply(base.scenario().story(), newNanos);
    RunRequest shifted = base.withScenario(base.scenario().withStory(moved));
    return new Work<>(
        RUNS,
        runner -> {
          MonitoredRun first = MonitoredRun.of(incident, base, runner);
          Check check = Check.of(incident, first, runner);
          MonitoredRun second = MonitoredRun.of(incident, shifted, runner);
          return compare(incident, first, second, check, sooner, newNanos);
        });
  }

  private static List<TimelineChange> select(Incident incident, Optional<List<String>> ids) {
    List<TimelineChange> all = incident.changes();
    for (String id : ids.orElse(List.of())) {
      if (all.stream().noneMatch(change -> change.id().equals(id))) {
        String known =
            all.stream()
                .limit(MAX_LISTED_CHANGES)
                .map(change -> change.id() + " (" + change.description() + ")")
                .collect(Collectors.joining(", "));
        throw new BadInputException(
            "unknown ID '" + id + "' of a change; use one such as " + known);
      }
    }
    var response = incident.document().changes().stream().filter(each -> each.response());
    List<String> chosen = ids.orElseGet(() -> response.map(each -> each.id()).toList());
    var selected = all.stream().filter(change -> chosen.contains(change.id())).toList();
    if (selected.isEmpty()) {
      throw new BadInputException(
          "there is no action to move; give the row of the repair a command, such as"
              + " chaos network heal, and select it");
    }
    return selected;
  }

  /** A repair before its fault does nothing, which would make acting sooner look harmful. */
  private static void requireAfterCause(
      IncidentClock clock, long faultNanos, TimelineChange change, long shiftedNanos) {
    long earliest = change.isResponse() ? faultNanos : 0;
    if (change.atNanos() <= earliest ? shiftedNanos < 0 : shiftedNanos <= earliest) {
      boolean isFault = change.atNanos() > earliest && earliest > 0;
      long maxShiftNanos =
          clock.offsetNanos(change.atNanos()) - clock.offsetNanos(isFault ? earliest : 0);
      throw new BadInputException(
          "'%s' comes only %s after %s; use a smaller shift"
              .formatted(
                  change.description(),
                  Quantities.duration(Duration.ofSeconds(maxShiftNanos / SimTime.SECOND)),
                  isFault ? "the first fault" : "the start of the run"));
    }
  }

  /** Both runs last long enough, with traffic, to show the recovery from a later response. */
  private static RunRequest extended(RunRequest request, Map<TimelineChange, Long> newNanos) {
    var delays = newNanos.entrySet().stream().map(it -> it.getValue() - it.getKey().atNanos());
    long delay = delays.reduce(0L, Math::max);
    var end = OptionalLong.of(request.endNanos() + delay);
    return delay == 0
        ? request
        : new RunRequest(
            DrillTraffic.continued(request.scenario()), request.seed(), List.of(), end);
  }

  private static List<String> reordered(Incident incident, Map<TimelineChange, Long> newNanos) {
    List<String> warnings = new ArrayList<>();
    for (var each : newNanos.entrySet()) {
      TimelineChange moved = each.getKey();
      long to = each.getValue();
      for (TimelineChange other : incident.changes()) {
        if (!newNanos.containsKey(other)
            && !other.waits()
            && !moved.waits()
            && !other.follows()
            && (other.atNanos() < moved.atNanos()) != (other.atNanos() < to)) {
          String order = to < moved.atNanos() ? "before" : "after";
          warnings.add(
              "'%s' now comes %s '%s', which keeps its time"
                  .formatted(moved.description(), order, other.description()));
          break;
        }
      }
    }
    return warnings;
  }

  private static WhatIf compare(
      Incident incident,
      MonitoredRun first,
      MonitoredRun second,
      Check check,
      Duration sooner,
      Map<TimelineChange, Long> newNanos) {
    List<String> warnings = reordered(incident, newNanos);
    first.warnings().forEach(each -> warnings.add("As it happened: " + each));
    second.warnings().forEach(each -> warnings.add("What if: " + each));
    boolean isComparable = first.report().virtualNanos() == second.report().virtualNanos();
    if (!isComparable) {
      warnings.add("The runs ended at different times, so their measures are not compared");
    }

    Predicate<String> canBeBetter =
        second.served().possibleGainsOver(first.served(), first.faultNanos());
    String verdict =
        isComparable ? verdict(incident, first, second, sooner) : "The runs cannot be compared.";
    return new WhatIf(
        first.report().seed(),
        check.qualify(verdict),
        check,
        Documents.seconds(sooner.toNanos()),
        Documents.seconds(first.overview().durationNanos()),
        newNanos.entrySet().stream()
            .map(each -> Move.of(each.getKey(), each.getValue(), first))
            .toList(),
        MeasureDifference.between(first.report(), second.report(), canBeBetter).stream()
            .filter(each -> isComparable)
            .sorted(Comparator.comparing(each -> each.change() == MeasureDifference.Change.OTHER))
            .map(WhatIf::difference)
            .toList(),
        SimulatedCurves.of(first, second),
        warnings,
        null,
        false);
  }

  private static String verdict(
      Incident incident, MonitoredRun first, MonitoredRun second, Duration sooner) {
    String acting =
        "Acting %s %s"
            .formatted(Quantities.duration(sooner.abs()), sooner.isNegative() ? "later" : "sooner");
    List<ImpactChange> changes = ImpactChange.between(first.impact(), second.impact());

    if (changes.isEmpty()) {
      return "Requests are not affected in either run.";
    }
    var passive =
        Stream.of(Ending.values()).filter(it -> !it.isAction()).map(Ending::label).toList();
    boolean wasNoAction =
        incident.document().facts().stream()
            .anyMatch(
                it -> it.topic().equals(Topic.ENDING.label()) && passive.contains(it.value()));
    return "%s, %s.%s"
        .formatted(
            acting,
            changes.stream().map(WhatIf::describe).collect(Collectors.joining("; ")),
            wasNoAction ? " The record says that the responders did not end the impact." : "");
  }

  private static String describe(ImpactChange change) {
    String impact = change.target().isEmpty() ? "impact" : "impact on " + change.target();
    return change.base().isOver() || change.changed().isOver()
        ? "the main period of %s would have lasted %s instead of %s"
            .formatted(impact, describe(change.changed()), describe(change.base()))
        : "the %s would still not have ended within the run".formatted(impact);
  }

  private static String describe(ImpactChange.Length length) {
    String text = Quantities.duration(length.duration());
    return length.isOver() ? text : "at least " + text + " (to the end of the run)";
  }

  private static Difference difference(MeasureDifference each) {
    return new Difference(
        each.name(),
        MeasureType.labelled(each.name()).map(MeasureType::meaning).orElse(""),
        ComparisonJson.unit(each.name()),
        finite(each.base()),
        finite(each.forked()),
        each.change().name().toLowerCase(Locale.ROOT),
        each.isNotable());
  }

  private static @Nullable Double finite(@Nullable Number value) {
    return value != null && Double.isFinite(value.doubleValue()) ? value.doubleValue() : null;
  }
}
