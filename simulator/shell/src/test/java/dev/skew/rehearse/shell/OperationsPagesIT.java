package dev.skew.rehearse.shell;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.handbook.Handbook;
import dev.skew.rehearse.runbook.RunbookPack;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.shell.interpreter.Shell;
import dev.skew.rehearse.shell.session.SingleUserShell;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.testkit.Checkout;
import dev.skew.testkit.ExpectedText;
import dev.skew.world.fault.Quantities;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Each command block in docs/operations prints the output shown below it. Blocks run in order, in
 * the run that the page names after them; {@code .ci/update} regenerates the output.
 */
class OperationsPagesIT {

  private static final Path PAGES = Checkout.path("docs/operations");

  private static final Pattern BLOCK =
      Pattern.compile(
          "```(?:console|sql|promql)\\n(.*?)```\\n(?:\\n```text\\n(.*?)```)?", Pattern.DOTALL);

  private static final Pattern RUN =
      Pattern.compile("skew shell --scenario (\\S+) --seed (\\d+) --at (\\w+)");

  /** Fault injections, which only experiments may use. */
  private static final Pattern INJECTION =
      Pattern.compile("^chaos (?:clear|network|node lie|time|deploy|throttle) ?");

  @TestFactory
  Stream<DynamicTest> everyBlockPrintsItsDocumentedOutput() {
    Handbook handbook = Handbook.read();
    return Stream.concat(Stream.of(handbook.index()), handbook.pages().stream())
        .map(page -> DynamicTest.dynamicTest(page.name(), () -> check(page.name())));
  }

  private static void check(String name) throws IOException, ScenarioException {
    Path file = PAGES.resolve(name + ".md");
    String page = Files.readString(file);
    String regenerated = regenerate(page);
    ExpectedText.assertFile(file, regenerated);
  }

  private static String regenerate(String page) throws IOException, ScenarioException {
    StringBuilder result = new StringBuilder();
    int from = 0;
    for (MatchResult run : RUN.matcher(page).results().toList()) {
      result.append(withOutput(page.substring(from, run.end()), run));
      from = run.end();
    }
    String rest = page.substring(from);
    assertThat(BLOCK.matcher(rest).find()).as("a block without a run after it").isFalse();
    return result.append(rest).toString();
  }

  private static String withOutput(String part, MatchResult run)
      throws IOException, ScenarioException {
    String scenario = Files.readString(Checkout.path("scenarios", run.group(1) + ".yaml"));
    RunRequest request =
        RunRequest.of(ScenarioReader.read(run.group(1), scenario), Long.parseLong(run.group(2)));
    try (SingleUserShell session =
        new SingleUserShell(
            request,
            Quantities.duration(run.group(3)).toNanos(),
            RunbookPack.standard(),
            RunListener.NONE)) {
      return BLOCK
          .matcher(part)
          .replaceAll(block -> Matcher.quoteReplacement(withOutput(block, session)));
    }
  }

  /**
   * The block with its actual output, if the page shows output; otherwise it only has to succeed.
   */
  private static String withOutput(MatchResult block, SingleUserShell session) {
    StringBuilder printed = new StringBuilder();
    for (String line : lines(block.group(1))) {
      assertThat(session.shell().type(line) instanceof Turn.Act act && act.isInjection())
          .as("%s is for trainers", line)
          .isEqualTo(INJECTION.matcher(line).find());
      ShellAnswer answer = session.type(line);
      printed.append(answer.text());
      if (block.group(2) == null) {
        assertThat(answer.exitCode()).as(line + "\n" + answer.text()).isZero();
      }
    }
    return block.group(2) == null
        ? block.group()
        : block.group().substring(0, block.start(2) - block.start()) + printed + "```";
  }

  /** Joins continuation lines, as a terminal does. */
  private static List<String> lines(String typed) {
    List<String> lines = new ArrayList<>();
    String open = "";
    for (String line : typed.lines().toList()) {
      open += open.isEmpty() ? line : "\n" + line;
      if (!Shell.isUnfinished(open)) {
        lines.add(open);
        open = "";
      }
    }
    assertThat(open).as("unfinished at the end of its block").isEmpty();
    return lines;
  }
}
