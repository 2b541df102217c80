package dev.skew.rehearse.incident.draft;

import dev.skew.kernel.text.YamlFlow;
import dev.skew.kernel.text.YamlWriter;
import dev.skew.rehearse.incident.Row;
import dev.skew.rehearse.incident.Timeline;
import dev.skew.rehearse.incident.draft.Draft.Origin;
import dev.skew.rehearse.incident.draft.SystemTerms.Setting;
import dev.skew.rehearse.incident.impact.Fact;
import dev.skew.rehearse.incident.impact.Topic;
import dev.skew.rehearse.scenario.StepRole;
import dev.skew.world.fault.Quantities;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Writes a plan as a commented scenario. */
final class ScenarioText {

  /** Keeps the file within the 1 MiB of a scenario, at three bytes per character. */
  private static final int MAX_ANNOTATED_CHARACTERS = 150_000;

  static final String DESCRIPTION = "Replay of an incident, drafted from its records.";

  private static final int MAX_TEXT = 200;

  /** With the commands of a draft, these fit the 1,000 entries of a timeline. */
  private static final int MAX_OBSERVATIONS = 400;

  private static final Pattern SIMPLE_COMMAND =
      Pattern.compile("[a-z][\\w +%/.,=-]*(:[\\w/][\\w +%/.,=-]*){0,9}");

  private final DraftPlan plan;
  private final YamlWriter yaml = new YamlWriter();
  private int omitted;
  private int observations;

  /** For each entry of the written timeline, the draft's entry that it runs, if any. */
  private final List<Optional<DraftEntry>> written = new ArrayList<>();

  private ScenarioText(DraftPlan plan) {
    this.plan = plan;
  }

  /**
   * The text of a scenario.
   *
   * @param timeline the draft's entry that each entry of its timeline runs, if any
   */
  record Written(String yaml, List<Optional<DraftEntry>> timeline) {}

  static Written of(DraftPlan plan) {
    ScenarioText text = new ScenarioText(plan);
    return new Written(text.write(), List.copyOf(text.written));
  }

  private static List<DraftEntry> inOrder(DraftPlan plan) {
    return plan.entries().stream().sorted(Comparator.comparingLong(DraftEntry::atNanos)).toList();
  }

  private String write() {
    yaml.comment("Drafted by skew import. Delete each assumption once you have confirmed it.");
    yaml.quoted("name", plan.inputs().name()).put("description", DESCRIPTION);
    plan.impact().kind().replayed().ifPresent(each -> yaml.put("replay", each.label()));
    assumptions(yaml, plan);
    AlignedMetrics metrics = plan.inputs().metrics();
    Instant start =
        metrics == null ? plan.inputs().timeline().start().orElse(null) : metrics.start();
    if (start != null) {
      yaml.put("start", start.plusNanos(plan.window().originNanos()));
    }
    yaml.put("duration", Quantities.duration(plan.window().duration()));
    plan.cluster().accept(yaml);
    timeline();
    expectations(
        yaml, plan, plan.inputs().sooner().isZero() ? ImpactExpectations.of(plan) : List.of());
    return yaml.toString();
  }

  static void assumptions(YamlWriter yaml, DraftPlan plan) {
    if (!plan.assumptions().isEmpty()) {
      yaml.begin("assumptions");
      plan.assumptions().forEach(yaml::item);
      yaml.end();
    }
  }

  private void timeline() {
    yaml.blankLine().begin("timeline");
    if (plan.entries().isEmpty()
        && plan.setup().isEmpty()
        && IntStream.range(0, plan.rows().size()).noneMatch(this::isStep)) {
      yaml.emptyList();
    }
    for (DraftPlan.Setup setup : plan.setup()) {
      yaml.comment("Setup: " + setup.reason());
      written.add(Optional.empty());
      fault(yaml.beginItem().put("at", Quantities.duration(setup.at())), setup.command());
    }
    Set<Integer> withEntry =
        plan.entries().stream()
            .filter(ScenarioText::tellsRow)
            .map(DraftEntry::row)
            .collect(Collectors.toSet());
    Deque<DraftEntry> entries = new ArrayDeque<>(inOrder(plan));
    for (int row = 0; row < plan.rows().size(); row++) {
      long atNanos = plan.rows().get(row).offsetNanos();
      while (!entries.isEmpty() && isBefore(entries.getFirst(), atNanos, row)) {
        entry(entries.removeFirst());
      }
      if (!withEntry.contains(row)) {
        annotation(row);
      }
    }
    entries.forEach(this::entry);
    if (omitted > 0) {
      yaml.comment(
          omitted + " more annotations are omitted, because a scenario is limited to 1 MiB.");
    }
    yaml.end();
  }

  private static boolean isBefore(DraftEntry entry, long atNanos, int row) {
    return entry.atNanos() < atNanos || (entry.atNanos() == atNanos && entry.row() < row);
  }

  private void annotation(int row) {
    RowDecision decision = plan.decisions().get(row);
    if (decision.parts().isEmpty() && yaml.length() > MAX_ANNOTATED_CHARACTERS) {
      omitted++;
      return;
    }
    long atNanos = plan.window().virtualNanos(plan.rows().get(row).offsetNanos());
    String remark =
        Stream.of(decision.command().replaceFirst("^end ", "ends "), decision.reason())
            .filter(text -> !text.isEmpty())
            .collect(Collectors.joining("; "));
    String note = remark.isEmpty() ? "" : " [" + YamlWriter.oneLine(remark, MAX_TEXT) + "]";
    if (!isStep(row) || observations == MAX_OBSERVATIONS) {
      String time = atNanos < 0 ? "before the run" : Quantities.duration(Duration.ofNanos(atNanos));
      yaml.comment(time + ", " + source(row) + note);
      return;
    }
    yaml.comment(place(row) + note);
    yaml.beginItem()
        .put("id", Timeline.entryId(row))
        .put("at", Quantities.duration(Duration.ofNanos(atNanos)));
    if (decision.isAction()) {
      yaml.put("role", StepRole.RESPONSE.label());
    }
    text(row);
    yaml.end();
    observations++;
    written.add(Optional.empty());
  }

  /** A row without words, or outside the run, stays a comment. */
  private boolean isStep(int row) {
    long atNanos = plan.window().virtualNanos(plan.rows().get(row).offsetNanos());
    return !message(row).isEmpty() && atNanos >= 0 && atNanos < plan.window().duration().toNanos();
  }

  private String message(int row) {
    return YamlWriter.oneLine(plan.rows().get(row).message(), MAX_TEXT).strip();
  }

  private void text(int row) {
    if (!message(row).isEmpty()) {
      yaml.quoted("text", message(row));
    }
  }

  /** The row at the start of the impact tells what users saw, and not the fault that caused it. */
  private static boolean tellsRow(DraftEntry entry) {
    return entry.row() >= 0 && !entry.isOfImpact();
  }

  private String place(int index) {
    Row row = plan.rows().get(index);
    return row.file().isEmpty()
        ? "row " + (index + 1)
        : YamlWriter.oneLine(row.file(), 80) + ":" + row.line();
  }

  private String source(int index) {
    Row row = plan.rows().get(index);
    Row.Measurement measured = row.measured();
    String text =
        row.message().isEmpty() && measured != null
            ? measured.expression() + " is " + measured.value()
            : row.message();
    String place = place(index);
    return text.isEmpty() ? place : place + ": " + YamlWriter.oneLine(text, MAX_TEXT);
  }

  private void entry(DraftEntry entry) {
    if (entry.id().equals(ImpactReplay.ID)) {
      facts();
    } else if (entry.row() >= 0) {
      RowDecision decision = plan.decisions().get(entry.row());
      yaml.comment(
          label(decision.origin())
              + " "
              + (tellsRow(entry) ? place(entry.row()) : source(entry.row())));
      if (!decision.reason().isEmpty() && entry.evidence().isEmpty()) {
        yaml.comment("Note: " + decision.reason());
      }
    }
    if (!entry.evidence().isEmpty()) {
      yaml.comment("SUGGESTED by the metrics: " + entry.evidence());
    }
    Duration at = Duration.ofNanos(plan.window().virtualNanos(entry.atNanos()));
    yaml.beginItem().put("id", entry.id()).put("at", Quantities.duration(at));
    written.add(Optional.of(entry));
    roleOf(entry).ifPresent(role -> yaml.put("role", role.label()));
    if (tellsRow(entry)) {
      text(entry.row());
    }
    long lastNanos =
        entry.end() == null ? Long.MAX_VALUE : plan.window().virtualNanos(entry.lastNanos());
    Duration until = Duration.ofNanos(Math.min(lastNanos, plan.window().duration().toNanos()));
    String length = Quantities.duration(until.minus(at));
    if (entry.every().isPresent()) {
      yaml.put("every", entry.every().get()).put("until", Quantities.duration(until));
    } else if (entry.end() != null
        && plan.window().contains(entry.lastNanos())
        && (!entry.isOfImpact() || Commands.canEnd(entry.command()))) {
      yaml.put("for", length);
    }
    fault(
        yaml,
        entry
            .command()
            .replace("${duration}", length)
            .replace("${afterFirstMinute}", afterFirstMinute(until.minus(at))));
  }

  /** Returns empty if only its command suggests one. */
  private Optional<StepRole> roleOf(DraftEntry entry) {
    if (!entry.isOfImpact()) {
      return Optional.empty();
    }
    if (entry.part().isAction()) {
      return Optional.of(StepRole.RESPONSE);
    }
    boolean isWeakness =
        plan.impact().causes().stream()
            .anyMatch(each -> each.isWeakness() && each.breakage().equals(entry.command()));
    return Optional.of(isWeakness ? StepRole.WEAKNESS : StepRole.FAULT);
  }

  private static String afterFirstMinute(Duration length) {
    return Quantities.duration(
        Collections.max(List.of(length.minusMinutes(1), Duration.ofSeconds(1))));
  }

  private void facts() {
    yaml.comment("The impact, as a replay of its " + plan.impact().kind().label() + ".");
    for (Topic topic : Topic.values()) {
      Fact<?> fact = plan.impact().impact().fact(topic).orElse(null);
      if (fact != null && !fact.isConfirmed()) {
        yaml.comment("- %s, %s: %s".formatted(topic.label(), fact.place(), fact.sentence()));
      }
    }
  }

  /** Ends a timeline entry with its command. An unusual command is quoted and put on one line. */
  static void fault(YamlWriter yaml, String command) {
    if (SIMPLE_COMMAND.matcher(command).matches()) {
      yaml.put("fault", command).end();
    } else {
      yaml.quoted("fault", YamlWriter.oneLine(command, 4_096)).end();
    }
  }

  private static String label(Origin origin) {
    return switch (origin) {
      case GIVEN -> "Given in";
      case CONFIRMED -> "Confirmed for";
      case SUGGESTED, METRICS -> "SUGGESTED from";
    };
  }

  /** A violation is a result of the incident; it must not stop the run. */
  static void expectations(YamlWriter yaml, DraftPlan plan, List<YamlFlow> recorded) {
    List<String> invariants =
        plan.inventory().systems().stream()
            .flatMap(each -> each.words(Setting.INVARIANTS).stream())
            .distinct()
            .toList();
    if (invariants.isEmpty() && recorded.isEmpty()) {
      return;
    }
    yaml.blankLine().begin("expect");
    recorded.forEach(yaml::item);
    if (!invariants.isEmpty()) {
      yaml.comment("Violations are reported, but do not stop the run.");
    }
    invariants.forEach(
        name -> yaml.item(new YamlFlow().put("invariant", name).put("verdict", "open")));
    yaml.end();
  }
}
