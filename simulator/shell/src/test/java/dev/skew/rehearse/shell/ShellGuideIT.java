package dev.skew.rehearse.shell;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.runbook.RunbookPack;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.shell.session.SingleUserShell;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.testkit.Checkout;
import dev.skew.testkit.ExpectedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import org.junit.jupiter.api.Test;

/** The output in docs/training/shell.md matches the shell's; {@code .ci/update} regenerates it. */
class ShellGuideIT {

  private static final Path GUIDE = Checkout.path("docs/training/shell.md");
  private static final Path SCENARIO = Checkout.path("scenarios/truth-crisis.yaml");

  @Test
  void guideMatchesShellOutput() throws IOException, ScenarioException {
    String guide = Files.readString(GUIDE);
    String regenerated = regenerate(guide);
    ExpectedText.assertFile(GUIDE, regenerated);
  }

  private static String regenerate(String guide) throws IOException, ScenarioException {
    RunRequest request =
        RunRequest.of(ScenarioReader.read("truth-crisis.yaml", Files.readString(SCENARIO)), 42);
    try (SingleUserShell session =
        new SingleUserShell(
            request, 2 * SimTime.MINUTE, RunbookPack.standard(), RunListener.NONE)) {
      String status = session.type("etcdctl endpoint status --cluster -w table").text();
      String syntax = session.type("man shell | sed -n '/^x=1/,/^if/p'").text();
      return replaceBlock(replaceBlock(guide, "\\+--", status), "x=1", syntax);
    }
  }

  /** Replaces the block that has the given beginning. */
  private static String replaceBlock(String guide, String beginning, String answer) {
    return guide.replaceFirst(
        "(?s)```text\n" + beginning + ".*?```",
        Matcher.quoteReplacement("```text\n" + answer + "```"));
  }
}
