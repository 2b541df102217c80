package dev.skew.training.review;

import dev.skew.kernel.SimTime;
import dev.skew.observe.alert.AlertEpisode;
import dev.skew.rehearse.drill.DrillOutcome;
import dev.skew.rehearse.drill.DrillScript.ShellLine;
import dev.skew.rehearse.drill.Score;
import dev.skew.rehearse.meter.Units;
import dev.skew.rehearse.scenario.Measure;
import dev.skew.rehearse.scenario.MeasureType;
import dev.skew.rehearse.simulation.Omission;
import dev.skew.rehearse.simulation.TimedCommand;
import dev.skew.rehearse.whatif.MeasureDifference;
import dev.skew.world.fault.FaultCommand;
import dev.skew.world.fault.FaultSyntaxException;
import dev.skew.world.fault.NodeSelector;
import dev.skew.world.fault.grammar.FaultGrammar;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Text shared by all review formats. */
final class ReviewText {

  private static final Set<String> HIDDEN_LABELS = Set.of("alertname", "team");

  /** An entry of a run's timeline that reports a command, with the nodes that it selected. */
  private static final Pattern COMMAND =
      Pattern.compile("(ended: )?(chaos\\b.*?)( {2}\\[[^\\]]*])?");

  /** A tool sends its command within this time. */
  private static final long TOOL_NANOS = SimTime.SECOND;

  private ReviewText() {}

  /** An action as the trainee typed it, or else in words. */
  static String action(TimedCommand action, Review review) {
    return typedLine(action, review.request().commands(), review.path())
        .orElseGet(() -> FaultGrammar.inWords(action.line()));
  }

  /** The shell line of a command, unless another line or command came at the same time. */
  static Optional<String> typedLine(
      TimedCommand command, List<TimedCommand> commands, List<ShellLine> typed) {
    long at = command.atNanos();
    List<ShellLine> recent =
        typed.stream().filter(it -> it.atNanos() <= at && at - it.atNanos() < TOOL_NANOS).toList();
    if (recent.size() != 1) {
      return Optional.empty();
    }
    ShellLine line = recent.get(0);
    long sent =
        commands.stream()
            .filter(it -> it.atNanos() >= line.atNanos() && it.atNanos() - at < TOOL_NANOS)
            .count();
    return sent == 1 ? Optional.of(line.line()) : Optional.empty();
  }

  /** An entry of a run's timeline, with its command in words. */
  static String inWords(String entry) {
    Matcher parts = COMMAND.matcher(entry);
    if (!parts.matches()) {
      return entry;
    }
    try {
      FaultCommand command = FaultGrammar.parse(parts.group(2)).steps().get(0).command();
      // A ticket about a service selects every node.
      boolean hasNodes = !command.fault().isRequest() || !command.nodes().equals(NodeSelector.ALL);
      return Objects.toString(parts.group(1), "")
          + FaultGrammar.inWords(command)
          + (hasNodes ? Objects.toString(parts.group(3), "") : "");
    } catch (FaultSyntaxException e) {
      return entry;
    }
  }

  /** The timeline, with one entry for a shell line that had several steps. */
  static List<Review.Event> timeline(Review review) {
    return review.timeline().stream()
        .map(each -> new Review.Event(each.atNanos(), each.shownAs(), each.words()))
        .distinct()
        .toList();
  }

  static List<Omission> omissions(Score score) {
    return score.outcome().map(DrillOutcome::omissions).orElse(List.of());
  }

  static List<String> remaining(Score score) {
    return score.outcome().map(DrillOutcome::remaining).orElse(List.of());
  }

  /** The time from a fault's start to the first matching alert. */
  static String delay(EarliestSignal signal) {
    return signal.atNanos().isPresent()
        ? Units.stopwatch(signal.atNanos().getAsLong() - signal.fault().startNanos())
        : "";
  }

  /** An alert with its labels, such as {@code ClockSkewHigh instance=store-1:9100}. */
  static String alert(AlertEpisode episode) {
    StringBuilder text = new StringBuilder(episode.alertName());
    episode
        .labels()
        .toMap()
        .forEach(
            (name, value) -> {
              if (!HIDDEN_LABELS.contains(name)) {
                text.append(' ').append(name).append('=').append(value);
              }
            });
    return text.toString();
  }

  static String alert(EarliestSignal signal) {
    return signal.atNanos().isPresent() ? signal.alert() : "no matching alert";
  }

  /** Describes what would have differed without an action, medals first. */
  static List<String> without(ActionImpact impact) {
    List<String> all = new ArrayList<>();
    for (ActionImpact.Difference each : impact.medals()) {
      all.add("%s: %s (%s)".formatted(each.label(), without(each), each.without().evidence()));
    }
    for (MeasureDifference each : impact.measures()) {
      Optional<MeasureType> type = MeasureType.labelled(each.name());
      String unit = type.filter(it -> it.unit() == Measure.Unit.DURATION).isPresent() ? " s" : "";
      all.add(
          "%s: %s instead of %s"
              .formatted(
                  type.map(it -> it.meaning().replaceFirst(" \\([^(]*\\)$", ""))
                      .orElse(each.name()),
                  amount(each.forked()) + unit,
                  amount(each.base()) + unit));
    }
    return all.isEmpty() ? List.of("no notable difference") : all;
  }

  private static String without(ActionImpact.Difference medal) {
    String other = medal.without().medal().label();
    return medal.with().medal() == medal.without().medal()
        ? "still " + other
        : other + " instead of " + medal.with().medal().label();
  }

  private static String amount(@Nullable Number value) {
    if (value == null) {
      return "no data";
    }
    double number = value.doubleValue();
    return number == Math.rint(number)
        ? String.format(Locale.ROOT, "%,.0f", number)
        : String.format(Locale.ROOT, "%,.3g", number);
  }
}
