package dev.skew.rehearse.runbook;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.shell.interpreter.Shell;
import dev.skew.rehearse.shell.session.SingleUserShell;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.testkit.Checkout;
import dev.skew.testkit.ExpectedText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Follows the runbook in docs/training/runbooks.md and checks the shell output shown there. Run
 * {@code .ci/update} to regenerate it.
 */
class RunbookGuideIT {

  private static final Path GUIDE = Checkout.path("docs/training/runbooks.md");
  private static final Pattern EXAMPLE = Pattern.compile("```yaml\n(.*?)```", Pattern.DOTALL);
  private static final Pattern OUTPUT_BLOCK = Pattern.compile("```text\n.*?```", Pattern.DOTALL);

  @Test
  void guideMatchesTheShellOutput() throws Exception {
    String guide = Files.readString(GUIDE);
    Iterator<String> outputs = outputs(guide).iterator();
    String expected =
        OUTPUT_BLOCK
            .matcher(guide)
            .replaceAll(shown -> Matcher.quoteReplacement("```text\n" + outputs.next() + "```"));
    ExpectedText.assertFile(GUIDE, expected);
    assertThat(outputs).isExhausted();
  }

  private static List<String> outputs(String guide) throws Exception {
    Matcher example = EXAMPLE.matcher(guide);
    assertThat(example.find()).isTrue();
    Runbook own = Runbook.read("the guide", example.group(1), Shell::validate);
    try (SingleUserShell crisis = shell("truth-crisis", 120, RunbookPack.standard());
        SingleUserShell lag = shell("consistency-lag", 55, List.of(own))) {
      lag.type(own.steps().get(0).command() + "; " + own.steps().get(1).command());
      String catchingUp = lag.type("runbook stale-reads").out();
      lag.type("sleep 40");
      String fresh = lag.type("runbook stale-reads").out();
      assertThat(fresh).contains("[x]  2");
      String firing =
          crisis
              .type("runbook")
              .out()
              .lines()
              .filter(line -> line.startsWith("!"))
              .collect(joining("\n", "...\n", "\n...\n"));
      return List.of(firing, catchingUp);
    }
  }

  private static SingleUserShell shell(String scenario, int atSeconds, List<Runbook> runbooks)
      throws Exception {
    Path file = Checkout.path("scenarios", scenario + ".yaml");
    return new SingleUserShell(
        RunRequest.of(ScenarioReader.read(file.toString(), Files.readString(file)), 42),
        atSeconds * SimTime.SECOND,
        runbooks,
        RunListener.NONE);
  }
}
