package dev.skew.rehearse.shell;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.runbook.RunbookPack;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.shell.interpreter.Shell;
import dev.skew.rehearse.shell.session.SingleUserShell;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.testkit.Checkout;
import dev.skew.world.fault.Quantities;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;

/** Each command pasted from a runbook works or reports what is missing. */
class PrintedCommandsIT {

  private static final Path LIST = Checkout.testResource("printed/commands.txt");

  private static final Pattern RUN = Pattern.compile("(?ms)^@ (\\S+) (\\S+)$(.*?)(?=^@ |\\z)");

  private static final Pattern COMMAND = Pattern.compile("(?ms)^\\$ (.*?)\\n= ?(.*?)$");

  @Test
  void everyCommandPrintsItsExpectedOutput() throws IOException, ScenarioException {
    SoftAssertions all = new SoftAssertions();
    for (MatchResult run : RUN.matcher(Files.readString(LIST)).results().toList()) {
      Path file = Checkout.path("scenarios", run.group(1) + ".yaml");
      RunRequest request =
          RunRequest.of(ScenarioReader.read(run.group(1), Files.readString(file)), 42);
      long atNanos = Quantities.duration(run.group(2)).toNanos();
      try (SingleUserShell session =
          new SingleUserShell(request, atNanos, RunbookPack.standard(), RunListener.NONE)) {
        COMMAND.matcher(run.group(3)).results().forEach(each -> check(each, session, all));
      }
    }

    all.assertAll();
  }

  private static void check(MatchResult command, SingleUserShell session, SoftAssertions all) {
    String line = command.group(1);
    String pattern = command.group(2);
    String answer = session.type(line).text();

    all.assertThat(Shell.isUnfinished(line)).as("unfinished: " + line).isFalse();
    if (pattern.isEmpty()) {
      all.assertThat(answer).as(line).isEmpty();
    } else {
      all.assertThat(answer).as(line).containsPattern(pattern);
    }
  }

  @Test
  void everyCommandInTheListIsParsed() throws IOException {
    String list = Files.readString(LIST);
    long parsed =
        RUN.matcher(list)
            .results()
            .mapToLong(run -> COMMAND.matcher(run.group(3)).results().count())
            .sum();

    assertThat(parsed)
        .isEqualTo(list.lines().filter(line -> line.startsWith("$ ")).count())
        .isGreaterThan(50);
  }
}
