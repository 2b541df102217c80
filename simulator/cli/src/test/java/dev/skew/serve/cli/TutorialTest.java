package dev.skew.serve.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.drill.DrillScript;
import dev.skew.rehearse.drill.Medal;
import dev.skew.rehearse.drill.PlayedDrill;
import dev.skew.rehearse.drill.Score;
import dev.skew.rehearse.drill.ScriptedDrills;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.testkit.Checkout;
import dev.skew.testkit.ExpectedText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * The on-call guide's commands, run at the times in its headings, print the documented output and
 * earn gold; {@code .ci/update} regenerates the output.
 */
class TutorialTest {

  private static final Path TUTORIAL = Checkout.path("docs/guides/train-on-call.md");
  private static final Path SCENARIO = Checkout.path("scenarios/course/member-down.yaml");
  private static final long SEED = 666_664_789;
  private static final String TABLE = "| Category | Medal | Evidence |";
  private static final String PROMPT = "oncall@skew:~$ ";
  private static final Pattern TIME_HEADING = Pattern.compile("### (\\d+):(\\d\\d) .*");
  private static final int SECONDS_PER_LINE = 5;

  @Test
  void followingTheGuideEarnsGold() throws Exception {
    List<String> page = Files.readAllLines(TUTORIAL);
    Scenario scenario = ScenarioReader.read(SCENARIO);
    DrillScript script = DrillScript.read(TUTORIAL.toString(), toScript(page), scenario);

    PlayedDrill drill =
        ScriptedDrills.play(RunRequest.of(scenario, SEED), script, RunListener.NONE);

    List<String> actual = withOutput(page, drill.answers().iterator());
    List<Score.CategoryGrade> earned = drill.score().earned();
    replaceScorecard(actual, earned);
    ExpectedText.assertFile(TUTORIAL, String.join("\n", actual) + "\n");
    assertThat(earned)
        .hasSize(4)
        .allSatisfy(each -> assertThat(each.mark().medal()).as(each.label()).isEqualTo(Medal.GOLD));
  }

  private static void replaceScorecard(List<String> page, List<Score.CategoryGrade> earned) {
    int first = page.indexOf(TABLE) + 2;
    while (page.get(first).startsWith("|")) {
      page.remove(first);
    }
    page.addAll(
        first,
        earned.stream()
            .map(
                each ->
                    "| %s | %s | %s |"
                        .formatted(
                            each.label(), each.mark().medal().label(), each.mark().evidence()))
            .toList());
  }

  /** Builds a drill script with a few seconds between lines. */
  private static String toScript(List<String> page) {
    StringBuilder script = new StringBuilder();
    int second = 0;
    for (String line : page) {
      Matcher heading = TIME_HEADING.matcher(line);
      if (heading.matches()) {
        second = Integer.parseInt(heading.group(1)) * 60 + Integer.parseInt(heading.group(2));
      } else if (line.startsWith(PROMPT)) {
        script.append(second).append("s ").append(line.substring(PROMPT.length())).append('\n');
        second += SECONDS_PER_LINE;
      }
    }
    return script.toString();
  }

  /** The page with the actual output below each command. */
  private static List<String> withOutput(
      List<String> page, Iterator<PlayedDrill.LineResult> answers) {
    List<String> actual = new ArrayList<>();
    boolean isOld = false;
    for (String line : page) {
      isOld &= !line.startsWith("```") && !line.startsWith(PROMPT);
      if (!isOld) {
        actual.add(line);
      }
      if (line.startsWith(PROMPT)) {
        isOld = true;
        if (line.startsWith(PROMPT + "claim")) {
          actual.add("recorded: " + line.substring(PROMPT.length()));
        } else {
          answers.next().answer().text().lines().forEach(actual::add);
        }
      }
    }
    return actual;
  }
}
