package dev.skew.rehearse.incident.draft;

import dev.skew.world.fault.Quantities;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Writes a plan as a drill: its faults last until they are repaired, and it has no actions. */
final class DrillText {

  /** The scorer extends a drill; this sets the load of its cluster. */
  private static final Duration NOMINAL_DURATION = Duration.ofHours(1);

  private static final int MAX_FAULTS = 5;
  private static final int MAX_DEBRIEF_ROWS = 30;
  private static final Duration FIRST_FAULT = Duration.ofSeconds(60);
  private static final Duration MAX_GAP = Duration.ofMinutes(2);

  private DrillText() {}

  /** The first of each distinct fault. */
  static List<DraftEntry> faults(DraftPlan plan) {
    Set<String> seen = new HashSet<>();
    return ScenarioText.inOrder(plan).stream()
        .filter(entry -> !entry.part().isAction())
        .filter(entry -> seen.add(Commands.withoutDuration(entry.command())))
        .limit(MAX_FAULTS)
        .toList();
  }

  static String of(DraftPlan plan) {
    List<DraftEntry> faults = faults(plan);
    if (faults.isEmpty()) {
      throw new IllegalArgumentException(
          "a drill needs a fault; give at least one row a fault command");
    }
    YamlWriter timeline = new YamlWriter().line("").line("timeline:");
    Duration at = FIRST_FAULT;
    for (DraftPlan.Setup setup : plan.setup().stream().limit(1).toList()) {
      timeline
          .line("  - at: " + Quantities.duration(FIRST_FAULT.dividedBy(4)))
          .line("    fault: " + YamlWriter.command(setup.command()));
    }
    for (int i = 0; i < faults.size(); i++) {
      Duration gap =
          Duration.ofNanos(faults.get(i).atNanos() - faults.get(Math.max(0, i - 1)).atNanos());
      at = at.plus(gap.compareTo(MAX_GAP) < 0 ? gap : MAX_GAP);
      timeline.line("  - id: fault-" + (i + 1)).line("    at: " + Quantities.duration(at));
      timeline.line(
          "    fault: " + YamlWriter.command(Commands.withoutDuration(faults.get(i).command())));
    }
    YamlWriter yaml =
        new YamlWriter()
            .comment("", "For the trainer only: the timeline and the debrief give the cause.");
    yaml.line("name: incident-drill").line("description: A drill based on a real incident.");
    yaml.line("duration: " + Quantities.duration(at.plus(MAX_GAP)));
    new ClusterText(plan.inventory(), NOMINAL_DURATION).write(yaml);
    yaml.line(timeline.toString())
        .line("drill:")
        .line("  title: An incident from your own history");
    yaml.line(
        "  briefing: You are on call. When something goes wrong, find the cause and repair it.");
    yaml.line("  debrief: " + YamlWriter.quote(debrief(plan), 9_000));
    ScenarioText.expectations(yaml, plan);
    return yaml.toString();
  }

  /** The events of the real incident, for comparison. */
  private static String debrief(DraftPlan plan) {
    long firstNanos = faults(plan).get(0).atNanos();
    String events =
        IntStream.range(0, plan.rows().size())
            .filter(row -> !plan.decisions().get(row).parts().isEmpty())
            .mapToObj(plan.rows()::get)
            .limit(MAX_DEBRIEF_ROWS)
            .map(
                row ->
                    " At %s: %s."
                        .formatted(
                            Quantities.signedDuration(
                                Duration.ofNanos(row.offsetNanos() - firstNanos)
                                    .truncatedTo(ChronoUnit.SECONDS)),
                            YamlWriter.oneLine(
                                    row.message().isEmpty() ? row.fault() : row.message(), 200)
                                .replaceFirst("\\.$", "")))
            .collect(Collectors.joining());
    return events.isEmpty()
        ? "The faults were derived from the metrics of the real incident."
        : "The real incident, from its first fault." + events;
  }
}
