package dev.skew.rehearse.shell;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.runbook.RunbookPack;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.shell.session.SingleUserShell;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs typical responder commands in one shell, in order, against a cluster with known faults. Each
 * row has a command and a model-labelled pattern that its output must contain.
 */
class ResponderCommandsIT {

  private static final Path CASES = Checkout.testResource("shell");

  @ParameterizedTest
  @CsvSource({
    "commands.tsv, responder.yaml",
    "wrong-answers.tsv, responder.yaml",
    "runbook-commands.tsv, responder.yaml",
    "fault-commands.tsv, faults.yaml"
  })
  void everyCommandPrintsItsExpectedOutput(String file, String scenario)
      throws IOException, ScenarioException {
    RunRequest request =
        RunRequest.of(ScenarioReader.read(scenario, Files.readString(CASES.resolve(scenario))), 1);
    List<String> rows = Files.readAllLines(CASES.resolve(file));
    SoftAssertions all = new SoftAssertions();

    try (SingleUserShell session =
        new SingleUserShell(
            request, 90 * SimTime.SECOND, RunbookPack.standard(), RunListener.NONE)) {
      for (String row : rows.subList(1, rows.size())) {
        String[] cells = row.split("\t", -1);
        // The patterns have the syntax of Python, whose \Z is Java's \z.
        Pattern expected = Pattern.compile(cells[1].replace("\\Z", "\\z"), Pattern.MULTILINE);
        all.assertThat(session.type(cells[0]).text()).as(cells[0]).containsPattern(expected);
      }
    }

    all.assertAll();
  }
}
