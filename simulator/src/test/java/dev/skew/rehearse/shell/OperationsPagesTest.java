package dev.skew.rehearse.shell;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.handbook.Handbook;
import dev.skew.rehearse.runbook.RunbookPack;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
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
 * Whoever pastes a block of docs/operations gets the answer that stands below it. Blocks are typed
 * one after the other, in the run that the page names after them; {@code -Dupdate=true} writes the
 * answers anew.
 */
class OperationsPagesTest {

  private static final Path PAGES = Path.of("../docs/operations");

  private static final Pattern BLOCK =
      Pattern.compile(
          "```(?:console|sql|promql)\\n(.*?)```\\n(?:\\n```text\\n(.*?)```)?", Pattern.DOTALL);

  private static final Pattern RUN =
      Pattern.compile("skew shell --scenario (\\S+) --seed (\\d+) --at (\\w+)");

  /** What experiments need; whoever mends does without. */
  private static final Pattern BREAKS =
      Pattern.compile("^chaos (?:clear|network|node lie|time|deploy|throttle) ?");

  @TestFactory
  Stream<DynamicTest> everyBlockAnswersAsItsPageSays() {
    Handbook handbook = Handbook.read();
    return Stream.concat(Stream.of(handbook.index()), handbook.pages().stream())
        .map(page -> DynamicTest.dynamicTest(page.name(), () -> check(page.name())));
  }

  private static void check(String name) throws IOException, ScenarioException {
    Path file = PAGES.resolve(name + ".md");
    String page = Files.readString(file);
    String written = written(page);
    if (Boolean.getBoolean("update")) {
      Files.writeString(file, written);
    }

    assertThat(Files.readString(file)).isEqualTo(written);
  }

  private static String written(String page) throws IOException, ScenarioException {
    StringBuilder written = new StringBuilder();
    int from = 0;
    for (MatchResult run : RUN.matcher(page).results().toList()) {
      written.append(answered(page.substring(from, run.end()), run));
      from = run.end();
    }
    String rest = page.substring(from);
    assertThat(BLOCK.matcher(rest).find()).as("a block without a run after it").isFalse();
    return written.append(rest).toString();
  }

  private static String answered(String part, MatchResult run)
      throws IOException, ScenarioException {
    String scenario = Files.readString(Path.of("../scenarios", run.group(1) + ".yaml"));
    RunRequest request =
        RunRequest.of(ScenarioReader.read(run.group(1), scenario), Long.parseLong(run.group(2)));
    try (Desk desk =
        new Desk(
            request,
            Quantities.duration(run.group(3)).toNanos(),
            RunbookPack.standard(),
            RunListener.NONE)) {
      return BLOCK
          .matcher(part)
          .replaceAll(block -> Matcher.quoteReplacement(answered(block, desk)));
    }
  }

  /** A block with what is printed, where the page shows that; it must work where it does not. */
  private static String answered(MatchResult block, Desk desk) {
    StringBuilder printed = new StringBuilder();
    for (String line : lines(block.group(1))) {
      assertThat(desk.shell().type(line) instanceof Turn.Act act && act.isInjection())
          .as("%s is for trainers", line)
          .isEqualTo(BREAKS.matcher(line).find());
      ShellAnswer answer = desk.type(line);
      printed.append(answer.text());
      if (block.group(2) == null) {
        assertThat(answer.exitCode()).as(line + "\n" + answer.text()).isZero();
      }
    }
    return block.group(2) == null
        ? block.group()
        : block.group().substring(0, block.start(2) - block.start()) + printed + "```";
  }

  /** As a terminal takes them, which asks for more where a line is not at its end. */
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
    assertThat(open).as("goes on after its block").isEmpty();
    return lines;
  }
}
