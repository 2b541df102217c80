package dev.skew.serve.cli.drill;

import dev.skew.kernel.text.ControlCharacters;
import dev.skew.runs.input.BadInputException;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.console.ExitCode;
import dev.skew.training.debrief.StoredDebrief;
import dev.skew.training.live.Training;
import dev.skew.training.progress.Attempt;
import dev.skew.training.readiness.PersonReadiness;
import dev.skew.training.readiness.Readiness;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option of {@code skew train} that prints the stored debrief of an earlier attempt. */
final class DebriefOption {

  private static final String LAST = "last";

  /** Enough of an ID to tell the attempts of one person apart. */
  private static final int SHORT_ID_LENGTH = 8;

  @Option(
      names = "--debrief",
      paramLabel = "ATTEMPT",
      description =
          "Show the debrief of an earlier attempt: last, the name of a drill for your latest "
              + "attempt at it, or an ID from --readiness.")
  private @Nullable String wanted;

  boolean isWanted() {
    return wanted != null;
  }

  /** How a reader of the readiness report opens the debrief of an attempt. */
  static String wayTo(PersonReadiness.Entry entry, Training training) {
    Attempt attempt = entry.attempt();
    if (training instanceof RemoteTraining remote) {
      if (entry.hasDebrief()) {
        return remote.pageOf(attempt);
      }
      if (!entry.sandbox().isEmpty()) {
        return HostedDrill.address(remote.server(), entry.sandbox());
      }
    }
    return entry.hasDebrief() ? "--debrief " + shortId(attempt) : "not stored";
  }

  private static String shortId(Attempt attempt) {
    return attempt.id().substring(0, Math.min(SHORT_ID_LENGTH, attempt.id().length()));
  }

  /** Returns the exit code, which does not depend on the medal. */
  int print(Training training, String trainee, Console console) {
    Attempt attempt = select(training.attempts(trainee), trainee);
    StoredDebrief stored =
        training.debriefOf(attempt).orElseThrow(() -> missing(attempt, training));
    console.println(
        ControlCharacters.toSpaces(
            "Debrief: %s (%s, %s, seed %d)"
                .formatted(
                    stored.drill().title(),
                    trainee,
                    Readiness.day(attempt.ended()),
                    stored.seed())));
    console.print(CourseDocuments.score(Training.Debrief.of(stored), Optional.empty()));
    if (stored.isShortened()) {
      console.note("this debrief was too large to store whole, so its longest lists have gaps");
    }
    if (training instanceof RemoteTraining remote) {
      console.paragraph("With the timeline: " + remote.pageOf(attempt));
    }
    return ExitCode.MET;
  }

  private Attempt select(List<Attempt> latestFirst, String trainee) {
    String text = Objects.requireNonNull(wanted);
    Optional<Attempt> byId =
        latestFirst.stream()
            .filter(each -> each.id().startsWith(text) && text.length() >= shortId(each).length())
            .findFirst();
    return byId.or(
            () ->
                latestFirst.stream()
                    .filter(each -> !each.isAbandoned())
                    .filter(each -> text.equals(LAST) || each.drill().equals(text))
                    .findFirst())
        .orElseThrow(
            () ->
                new BadInputException(
                    "--debrief %s: %s has finished no such attempt; list their attempts with --readiness --trainee NAME"
                        .formatted(text, trainee)));
  }

  private static BadInputException missing(Attempt attempt, Training training) {
    String result =
        "the attempt at %s of %s (%s) has no stored debrief"
            .formatted(attempt.drill(), Readiness.day(attempt.ended()), attempt.result());
    Optional<String> sandbox =
        training instanceof RemoteTraining remote ? remote.sandboxOf(attempt) : Optional.empty();
    return new BadInputException(
        sandbox
            .map(page -> "%s; while its sandbox exists, open %s".formatted(result, page))
            .orElse(
                "%s; Skew 1.2.0 and earlier stored none. To play that incident again, use %s --seed %d"
                    .formatted(result, attempt.drill(), attempt.seed())));
  }
}
