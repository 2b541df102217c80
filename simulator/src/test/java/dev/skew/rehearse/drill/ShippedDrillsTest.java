package dev.skew.rehearse.drill;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Every shipped drill can be won with gold by what people on call see and type, and is not won by
 * doing nothing. docs/drills.md has the table; run with {@code -Psoak -Dupdate=true} to write it
 * anew.
 */
@Order(3)
class ShippedDrillsTest {

  private static final Path SCENARIOS = Path.of("../scenarios");
  private static final Path SCRIPTS = SCENARIOS.resolve("drills");
  private static final Path PAGE = Path.of("../docs/drills.md");
  private static final Pattern SEED = Pattern.compile("# Seed (\\d+):");

  /** Whoever finds a quiet week quiet after two hours has looked. */
  private static final long LONGEST_NANOS = 2 * 60 * SimTime.MINUTE;

  @ParameterizedTest
  @ValueSource(strings = "drills/multiple-leaders.yaml")
  void drillEarnsItsDocumentedMedals(String file) throws IOException {
    assertThat(Files.readString(PAGE)).contains(row(SCENARIOS.resolve(file)));
  }

  @Test
  @Tag("soak")
  void everyDrillCanBeWonAndIsNotWonByItself() throws Exception {
    String rows = drills().parallelStream().map(ShippedDrillsTest::row).collect(joining());
    String table =
        "| Drill | Exercise | Seed | Script | No response | Restarting everything |\n"
            + "| --- | --- | --- | --- | --- | --- |\n"
            + rows;
    assertDocumented("shipped drills", table);
  }

  @Test
  void everyFaultClassIsDocumented() throws IOException {
    StringBuilder table = new StringBuilder("| Class | Aliases |\n");
    table.append("| --- | --- |\n");
    for (FaultClass each : FaultTypes.classes()) {
      table.append("| `%s` | %s |\n".formatted(each.label(), code(each.aliases())));
    }

    assertDocumented("fault classes", table.toString());
  }

  private static String code(List<String> words) {
    return words.stream().map(word -> "`" + word + "`").collect(joining(", "));
  }

  private static synchronized void assertDocumented(String name, String table) throws IOException {
    String begin = "<!-- " + name + " -->\n";
    String page = Files.readString(PAGE);
    String written =
        page.substring(0, page.indexOf(begin) + begin.length())
            + table
            + page.substring(page.indexOf("<!-- end of " + name));
    if (Boolean.getBoolean("update")) {
      Files.writeString(PAGE, written);
    }
    assertThat(Files.readString(PAGE)).isEqualTo(written);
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
    } catch (ScenarioException wrong) {
      throw new AssertionError(wrong);
    }
  }

  private static String row(Path file) {
    try {
      return row(file, read(file));
    } catch (IOException | DrillSyntaxException wrong) {
      throw new AssertionError(wrong);
    }
  }

  private static String row(Path file, Scenario scenario) throws IOException, DrillSyntaxException {
    String name = SCENARIOS.relativize(file).toString().replace(".yaml", "");
    Path script = SCRIPTS.resolve(file.getFileName().toString().replace(".yaml", ".drill"));
    String text = Files.readString(script);
    Matcher seed = SEED.matcher(text);
    RunRequest request =
        new RunRequest(
            scenario,
            seed.find() ? Long.parseLong(seed.group(1)) : 1,
            List.of(),
            scenario.duration().toNanos() > LONGEST_NANOS
                ? OptionalLong.of(LONGEST_NANOS)
                : OptionalLong.empty());
    DrillScript runbook = DrillScript.read(script.toString(), text, scenario);
    DrillScript restarts =
        DrillScript.read("reckless", Files.readString(SCRIPTS.resolve("reckless.drill")), scenario);

    PlayedDrill ideal = PlayedDrill.of(request, runbook, RunListener.NONE);
    assertThat(ideal.answers()).as(name).allMatch(each -> each.answer().exitCode() == 0);
    Score best = ideal.score();
    assertThat(best.medal()).as("%s: %s", name, best).isEqualTo(Medal.GOLD);
    assertThat(scenario.drill().orElseThrow().detection())
        .as("drill.detection of %s", name)
        .isEqualTo(best.outcome().orElseThrow().exercise() == Outcome.Exercise.DETECTION);
    Score idle =
        ideal.request().commands().isEmpty()
            ? ideal.scoreOf(DrillLog.SILENT)
            : PlayedDrill.of(request, DrillScript.IDLE, RunListener.NONE).score();
    assertThat(idle.medal()).as(name).isEqualTo(Medal.FAIL);
    assertThat(idle.faults()).as(name).noneMatch(each -> isMedal(each.resolution()));
    Score reckless =
        PlayedDrill.of(request, new DrillScript(runbook.log(), restarts.typed()), RunListener.NONE)
            .score();
    assertThat(reckless.medal()).as(name).isNotEqualTo(Medal.GOLD);
    return "| [%s](../scenarios/%s.yaml) | %s | %d | %s | %s | %s |\n"
        .formatted(
            name,
            name,
            best.outcome().orElseThrow().exercise().label(),
            request.seed(),
            inWords(best),
            inWords(idle),
            inWords(reckless));
  }

  private static boolean isMedal(Mark mark) {
    return mark.medal().compareTo(Medal.FAIL) < 0;
  }

  /** The medal, and for what it is no better one. */
  private static String inWords(Score score) {
    List<String> worst =
        score.earned().stream()
            .filter(each -> each.mark().medal() == score.medal())
            .map(Score.Earned::label)
            .distinct()
            .toList();
    return score.medal() == Medal.GOLD
        ? "gold"
        : score.medal().label() + ": " + String.join(", ", worst);
  }
}
