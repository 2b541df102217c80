package dev.skew.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.testkit.ExpectedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks that the published results match the transcripts. */
class FidelityPageIT {

  private static final Path PAGE = Rig.PROJECT.resolve("docs/reference/transcripts.md");
  private static final Pattern GENERATED =
      Pattern.compile("(?<=<!-- transcripts -->\n).*(?=<!-- end -->)", Pattern.DOTALL);

  @Test
  void thePageListsEveryTranscriptAndDifference() throws IOException {
    String page = Files.readString(PAGE);
    Matcher generated = GENERATED.matcher(page);
    assertThat(generated.find()).isTrue();

    String results = results(Transcript.matching(""));

    ExpectedText.assertFile(PAGE, generated.replaceFirst(Matcher.quoteReplacement(results)));
  }

  @Test
  void theManualNamesTheProgramsOfEveryTranscript() throws IOException {
    String page = Files.readString(Rig.PROJECT.resolve("docs/development/conformance.md"));

    for (Transcript transcript : Transcript.matching("")) {
      assertThat(page)
          .as(transcript.name())
          .contains("| `%s` | %s |".formatted(transcript.system(), transcript.programs()));
    }
  }

  private static String results(List<Transcript> transcripts) {
    StringBuilder table = new StringBuilder();
    table.append("| Transcript | Subject | Commands | Series | Alerts |\n");
    table.append("| --- | --- | --- | --- | --- |\n");
    StringBuilder differences = new StringBuilder();
    for (Transcript transcript : transcripts) {
      table.append(
          "| `%s` | %s | %s | %s | %s |\n"
              .formatted(
                  transcript.name(),
                  transcript.lines().get(0).replaceFirst("^# ", ""),
                  agreeing(transcript, Probe.Command.class),
                  agreeing(transcript, Probe.Series.class),
                  agreeing(transcript, Probe.Alerts.class)));
      transcript.steps().stream()
          .filter(Step::differs)
          .map(step -> "- `" + transcript.name() + "`: " + step.difference() + "\n")
          .distinct()
          .forEach(differences::append);
    }
    return table + (differences.isEmpty() ? "" : "\nThese steps differ:\n\n" + differences);
  }

  private static String agreeing(Transcript transcript, Class<? extends Probe> kind) {
    List<Step> steps =
        transcript.steps().stream().filter(step -> kind.isInstance(step.probe())).toList();
    long agreeing = steps.stream().filter(step -> !step.differs()).count();
    return steps.isEmpty() ? "-" : agreeing + " of " + steps.size();
  }
}
