package dev.skew.runs.input;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.catalog.Catalog;
import dev.skew.rehearse.catalog.CatalogSource;
import dev.skew.rehearse.catalog.EntryKind;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.serve.cli.Main;
import dev.skew.serve.cli.Terminal;
import dev.skew.serve.cli.Terminal.Answer;
import dev.skew.testkit.Checkout;
import dev.skew.world.plugin.Plugin;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

class BuiltInsIT {
  private final Terminal terminal = new Terminal(new Simulation());

  @TempDir private Path directory = Path.of("");

  @ParameterizedTest
  @FieldSource("dev.skew.runs.input.BuiltIns#KINDS")
  void everyListedNameResolvesToItsFile(EntryKind kind) throws Exception {
    assertThat(Catalog.installed().list(kind)).isNotEmpty();
    for (Catalog.Entry entry : Catalog.installed().list(kind)) {
      assertThat(InputFiles.locate(Path.of(entry.name()), kind))
          .isEqualTo(Path.of(entry.location()));
    }
  }

  @Test
  void checkAcceptsEveryKindByTheLastPartOfItsName() {
    Answer result =
        terminal.type(
            "check", "github-2018", "truth-health", "runbooks/split-brain", "skip-vector-clocks");

    assertThat(result.out().lines()).filteredOn(line -> line.endsWith(": ok")).hasSize(4);
  }

  @Test
  void ambiguousNameListsTheCandidates() {
    assertThat(terminal.type("run", "votes-not-persisted").err())
        .contains("use safe/votes-not-persisted or unsafe/votes-not-persisted");
  }

  @Test
  void missingFileIsNotReplacedByABuiltIn() {
    Answer result =
        terminal.type("run", "plain-cluster", "--alerts", "--rules", "truth-health.yml");

    assertThat(result.exitCode()).isEqualTo(2);
    assertThat(result.err()).contains("no such file; did you mean the built-in truth-health?");
  }

  @Test
  void listShowsScenariosDrillsAndRules() {
    assertThat(terminal.type("list").out())
        .containsSubsequence(
            "scenarios (",
            "  truth-crisis ",
            "drills (",
            "  drills/split-brain ",
            "rules (",
            "  truth-health ")
        .doesNotContain("tests/");
    assertThat(terminal.type("list", "rulez").err()).contains("did you mean rules?");
  }

  @Test
  void showIncludesTheBaseOfAScenario() {
    assertThat(terminal.type("show", "course/cart-errors").out())
        .contains("name: cart-errors", "\ntopology:");
  }

  @Test
  void showPrintsTheFileOfTheRequestedKind() throws IOException {
    assertThat(terminal.type("show", "split-brain", "--kind", "script").out())
        .isEqualTo(Files.readString(Checkout.path("scenarios/drills/split-brain.drill")));
    assertThat(terminal.type("show", "../pom.xml").exitCode()).isEqualTo(2);
  }

  @Test
  void starterPassesUntilItsRuleIsBroken() throws IOException {
    terminal.type("init", directory.toString());
    String scenario = directory.resolve("scenario.yaml").toString();
    Path rules = directory.resolve("rules.yml");

    assertThat(terminal.type("check", scenario, rules.toString()).exitCode()).isZero();
    assertThat(terminal.type("run", scenario, "--rules", rules.toString()).exitCode()).isZero();
    Files.writeString(rules, Files.readString(rules).replace("for: 30s", "for: 5m"));
    assertThat(terminal.type("run", scenario, "--rules", rules.toString()).exitCode()).isEqualTo(1);
  }

  @Test
  void initWritesNothingIfAFileExists() throws IOException {
    Path rules = Files.writeString(directory.resolve("rules.yml"), "mine");

    assertThat(terminal.type("init", directory.toString()).err())
        .contains("rules.yml: already exists");
    assertThat(rules).hasContent("mine");
    assertThat(directory.resolve("scenario.yaml")).doesNotExist();
  }

  /** Offers a rule file from the jar that registers it. */
  public static final class Extension implements CatalogSource {
    @Override
    public String name() {
      return "extra";
    }

    @Override
    public List<String> catalogFiles() {
      return List.of("rules/extra.yml");
    }
  }

  @Test
  void anExtensionsRulesAreListedAndAcceptedByName() throws Exception {
    String rules = "# Extra alerts.\ngroups: []\n";
    Path jar = directory.resolve("extra.jar");
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
      zip.putNextEntry(new ZipEntry("META-INF/services/" + Plugin.class.getName()));
      zip.write(Extension.class.getName().getBytes(StandardCharsets.UTF_8));
      zip.putNextEntry(new ZipEntry("rules/extra.yml"));
      zip.write(rules.getBytes(StandardCharsets.UTF_8));
    }

    assertThat(runWith(jar, "list", "rules"))
        .containsPattern("  extra +Extra alerts\n")
        .containsOnlyOnce("  truth-health ");
    assertThat(runWith(jar, "show", "extra")).isEqualTo(rules);
  }

  /** Plugins are loaded once, so another class path needs another JVM. */
  private static String runWith(Path jar, String... arguments) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Dskew.scenarios=../scenarios",
                "-cp",
                System.getProperty("java.class.path") + File.pathSeparator + jar,
                Main.class.getName()));
    command.addAll(List.of(arguments));
    Process process =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }
}
