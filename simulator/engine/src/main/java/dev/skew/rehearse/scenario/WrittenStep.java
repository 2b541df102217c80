package dev.skew.rehearse.scenario;

import dev.skew.world.fault.TimelineEntry;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * An entry of a timeline as its file gives it, before the other entries are known.
 *
 * @param step its role is a placeholder unless it states one
 * @param recordedTime its recorded time in UTC, if the file gives no date for it
 * @param isOnlyCommand whether it only gives a command and its time, as in a plain timeline
 */
record WrittenStep(StoryStep step, Optional<LocalTime> recordedTime, boolean isOnlyCommand) {

  /** A time of day may lie this far before the step above it, without being on the next day. */
  private static final Duration OUT_OF_ORDER = Duration.ofHours(12);

  static List<TimelineEntry> commands(List<WrittenStep> entries) {
    return entries.stream().flatMap(each -> each.step.command().stream()).toList();
  }

  /**
   * The story that a valid timeline tells.
   *
   * @param start the start of the run, from which times of day take their date
   */
  static Story story(List<WrittenStep> entries, Instant start) {
    if (entries.stream().allMatch(WrittenStep::isOnlyCommand)) {
      return Story.NONE;
    }
    List<StoryStep> steps = new ArrayList<>();
    Instant previous = start;
    for (WrittenStep each : entries) {
      StoryStep step = each.datedNear(previous);
      previous = step.recorded().or(() -> step.timing().at().map(start::plus)).orElse(previous);
      steps.add(step);
    }
    return new Story(StepRoles.infer(steps));
  }

  private StoryStep datedNear(Instant previous) {
    if (recordedTime.isEmpty()) {
      return step;
    }
    OffsetDateTime earliest = previous.minus(OUT_OF_ORDER).atOffset(ZoneOffset.UTC);
    OffsetDateTime sameDay = earliest.with(recordedTime.get());
    return step.recordedAt(
        (sameDay.isBefore(earliest) ? sameDay.plusDays(1) : sameDay).toInstant());
  }
}
