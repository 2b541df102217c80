package dev.skew.training;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonObject;
import dev.skew.kernel.text.JsonText;
import dev.skew.kernel.text.LineWrap;
import dev.skew.kernel.text.Opening;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.rehearse.shell.Columns;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The plays of one responder, as a table or JSON.
 *
 * @param total the number of plays, which includes assigned plays that were never started, so that
 *     avoiding a drill cannot raise the share of gold
 */
public record Scoreboard(String responder, int total, List<Play> plays) {
  private static final int MAX_BYTES = 64 << 20;

  public Scoreboard {
    plays = List.copyOf(plays);
  }

  /** Reads what {@link #writeTo} writes, and leaves the stream open. */
  public static Scoreboard read(InputStream in) throws IOException {
    try {
      JsonNode json = JsonText.mapper().readTree(in.readNBytes(MAX_BYTES));
      List<Play> plays = json.required("plays").valueStream().map(Play::read).toList();
      int total = Math.max(json.required("total").asInt(), plays.size());
      return new Scoreboard(json.required("responder").asText(), total, plays);
    } catch (JsonProcessingException | IllegalArgumentException e) {
      throw new IOException("not a results file of skew mcp or skew score", e);
    }
  }

  public long count(Play.Result result) {
    return plays.stream().filter(each -> each.result() == result).count();
  }

  /** Whether there are plays, and each has earned a medal. */
  public boolean passes() {
    long medals = count(Play.Result.GOLD) + count(Play.Result.SILVER) + count(Play.Result.BRONZE);
    return total > 0 && medals == total;
  }

  private double goldShare() {
    return (double) count(Play.Result.GOLD) / total;
  }

  /** The totals and what to do, and then one row per play with its reasons. */
  public List<String> lines() {
    if (total == 0) {
      return List.of(responder + ": no plays");
    }
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("DRILL", "SEED", "CAUSE", "RESULT"));
    for (Play each : plays) {
      String cause = each.cause().isEmpty() ? "-" : each.cause().replaceAll("\\R", " ");
      String drill = each.drill().replaceAll("\\R", " ");
      rows.add(List.of(drill, Objects.toString(each.seed(), "-"), cause, each.result().label()));
    }
    Iterator<String> aligned = Columns.align(rows, 2, /* padsLast= */ false).lines().iterator();
    List<String> lines = new ArrayList<>(opening().lines());
    lines.addAll(List.of("", aligned.next()));
    for (Play each : plays) {
      lines.add(aligned.next());
      each.reasons().forEach(reason -> lines.addAll(LineWrap.lines("    " + reason)));
    }
    return lines;
  }

  private Opening opening() {
    Opening opening = new Opening();
    opening.result(totals());
    plays.stream()
        .sorted(Comparator.comparing(Play::result).reversed())
        .flatMap(each -> action(each).stream())
        .forEach(opening::fix);
    if (total > plays.size()) {
      opening.step("Start the remaining " + Sentences.count(total - plays.size(), "play") + ".");
    }
    if (!opening.hasActions()) {
      opening.step("Nothing to fix in the responder: every play earned gold.");
    }
    return opening;
  }

  private static Optional<String> action(Play play) {
    String name = play.drill() + (play.seed() == null ? "" : ", seed " + play.seed());
    return switch (play.result()) {
      case GOLD -> Optional.empty();
      case SILVER, BRONZE, FAIL ->
          Optional.of(
              "Improve the response to %s (%s); the reasons are below."
                  .formatted(name, play.result().label()));
      case NO_PAGE ->
          Optional.of("Make an alert page in " + name + ", so that the responder starts.");
      case ABANDONED -> Optional.of("Find out why the agent did not finish " + name + ".");
      case CRASHED -> Optional.of("Report the failure of the simulation in " + name + ".");
    };
  }

  private String totals() {
    String counts =
        Stream.of(Play.Result.values())
            .filter(each -> each.compareTo(Play.Result.FAIL) <= 0 || count(each) > 0)
            .map(each -> count(each) + " " + each.label())
            .collect(Collectors.joining(", "));
    return String.format(
        Locale.ROOT,
        "%s: gold in %.1f%% of %s (%s%s)",
        responder,
        100 * goldShare(),
        Sentences.count(total, "play"),
        counts,
        total > plays.size() ? ", " + (total - plays.size()) + " not-started" : "");
  }

  public void writeTo(JsonObject json) {
    json.put("responder", responder).put("total", total).putRounded("goldShare", goldShare());
    JsonObject counts = json.putObject("counts");
    Stream.of(Play.Result.values()).forEach(each -> counts.put(each.label(), count(each)));
    counts.put("not-started", total - plays.size());
    json.putObjects("plays", plays, (out, each) -> each.writeTo(out));
  }
}
