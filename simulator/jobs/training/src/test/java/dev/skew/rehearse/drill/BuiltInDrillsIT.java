package dev.skew.rehearse.drill;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.testkit.Checkout;
import dev.skew.testkit.ExpectedText;
import dev.skew.testkit.Soak;
import dev.skew.world.fault.spi.FaultClass;
import dev.skew.world.fault.spi.FaultTypes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Every built-in drill earns gold with its script and fails without a response. {@code .ci/update}
 * regenerates the tables in docs/reference/drills.md.
 */
@Order(3)
@ResourceLock("docs/reference/drills.md")
@Tag(Soak.LONG)
class BuiltInDrillsIT {

  private static final Path SCENARIOS = Checkout.path("scenarios");
  private static final Path SCRIPTS = SCENARIOS.resolve("drills");
  private static final Path PAGE = Checkout.path("docs/reference/drills.md");
  private static final Pattern SEED = Pattern.compile("# Seed (\\d+):");

  /** Two hours are enough to diagnose a week-long scenario without faults. */
  private static final long MAX_RUN_NANOS = 2 * 60 * SimTime.MINUTE;

  @ParameterizedTest
  @ValueSource(strings = "drills/multiple-leaders.yaml")
  void drillEarnsItsDocumentedMedals(String file) throws IOException {
    assertThat(Files.readString(PAGE)).contains(row(SCENARIOS.resolve(file)));
  }

  @Test
  @Tag("soak")
  void everyDrillCanBeWonAndFailsWithoutAResponse() throws Exception {
    String rows = drills().parallelStream().map(BuiltInDrillsIT::row).collect(joining());
    String table =
        "| Drill | Exercise | Seed | Script | No response | Restarting everything |\n"
            + "| --- | --- | --- | --- | --- | --- |\n"
            + rows;
    ExpectedText.assertSection(PAGE, "shipped drills", table);
  }

  @Test
  void everyFaultClassIsDocumented() throws IOException {
    StringBuilder table = new StringBuilder("| Class | Meaning | Refines | Aliases |\n");
    table.append("| --- | --- | --- | --- |\n");
    for (FaultClass each : FaultTypes.classes()) {
      assertThat(each.description()).as(each.label()).isNotEmpty();
      table.append(
          "| `%s` | %s | %s | %s |\n"
              .formatted(
                  each.label(),
                  each.description(),
                  code(each.general().map(FaultClass::label).stream().toList()),
                  code(each.aliases())));
    }

    ExpectedText.assertSection(PAGE, "fault classes", table.toString());
  }

  private static String code(List<String> words) {
    return words.stream().map(word -> "`" + word + "`").collect(joining(", "));
  }

  private static List<Path> drills() throws IOException {
    try (Stream<Path> files = Files.walk(SCENARIOS, 2)) {
      return files
          .filter(file -> file.toString().endsWith(".yaml"))
          .filter(file -> !file.startsWith(SCENARIOS.resolve("target")))
          .filter(file -> !file.startsWith(SCENARIOS.resolve("course")))
          .filter(file -> read(file).drill().isPresent())
          .sorted()
          .toList();
    }
  }

  private static Scenario read(Path file) {
    try {
      return ScenarioReader.read(file);
    } catch (ScenarioException error) {
      throw new AssertionError(error);
    }
  }

  private static String row(Path file) {
    try {
      return row(file, read(file));
    } catch (IOException | DrillInputException error) {
      throw new AssertionError(error);
    }
  }

  private static String row(Path file, Scenario scenario) throws IOException, DrillInputException {
    String name = SCENARIOS.relativize(file).toString().replace(".yaml", "");
    Path script = SCRIPTS.resolve(file.getFileName().toString().replace(".yaml", ".drill"));
    String text = Files.readString(script);
    Matcher seed = SEED.matcher(text);
    RunRequest request =
        new RunRequest(
            scenario,
            seed.find() ? Long.parseLong(seed.group(1)) : 1,
            List.of(),
            scenario.duration().toNanos() > MAX_RUN_NANOS
                ? OptionalLong.of(MAX_RUN_NANOS)
                : OptionalLong.empty());
    DrillScript runbook = DrillScript.read(script.toString(), text, scenario);
    DrillScript restarts =
        DrillScript.read("reckless", Files.readString(SCRIPTS.resolve("reckless.drill")), scenario);

    PlayedDrill ideal = ScriptedDrills.play(request, runbook, RunListener.NONE);
    assertThat(ideal.answers()).as(name).allMatch(each -> each.answer().exitCode() == 0);
    Score best = ideal.score();
    assertThat(best.medal()).as("%s: %s", name, best).isEqualTo(Medal.GOLD);
    assertThat(scenario.drill().orElseThrow().detection())
        .as("drill.detection of %s", name)
        .isEqualTo(best.outcome().orElseThrow().exercise() == DrillOutcome.Exercise.DETECTION);
    Score idle =
        ideal.request().commands().isEmpty()
            ? ideal.scoreOf(DrillLog.EMPTY)
            : ScriptedDrills.play(request, DrillScript.IDLE, RunListener.NONE).score();
    assertThat(idle.medal()).as(name).isEqualTo(Medal.FAIL);
    assertThat(idle.faults()).as(name).noneMatch(each -> isMedal(each.resolution()));
    Score reckless =
        ScriptedDrills.play(
                request, new DrillScript(runbook.log(), restarts.typed()), RunListener.NONE)
            .score();
    assertThat(reckless.medal()).as(name).isNotEqualTo(Medal.GOLD);
    return "| [%s](../../scenarios/%s.yaml) | %s | %d | %s | %s | %s |\n"
        .formatted(
            name,
            name,
            best.outcome().orElseThrow().exercise().label(),
            request.seed(),
            describe(best),
            describe(idle),
            describe(reckless));
  }

  private static boolean isMedal(Grade mark) {
    return mark.medal().compareTo(Medal.FAIL) < 0;
  }

  /** The medal, with the categories that limited it. */
  private static String describe(Score score) {
    List<String> worst =
        score.earned().stream()
            .filter(each -> each.mark().medal() == score.medal())
            .map(Score.CategoryGrade::label)
            .distinct()
            .toList();
    return score.medal() == Medal.GOLD
        ? "gold"
        : score.medal().label() + ": " + String.join(", ", worst);
  }
}
