package dev.skew.rehearse.catalog;

import static dev.skew.rehearse.catalog.EntryKind.DECISION;
import static dev.skew.rehearse.catalog.EntryKind.RULES;
import static dev.skew.rehearse.catalog.EntryKind.RULE_TESTS;
import static dev.skew.rehearse.catalog.EntryKind.RUNBOOK;
import static dev.skew.rehearse.catalog.EntryKind.SCENARIO;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.observe.alert.RulePack;
import dev.skew.rehearse.scenario.Model;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class CatalogIT {

  @TempDir private Path directory = Path.of("");

  /** Serves the subdirectory {@code root}. Each file contains its own path. */
  private Catalog served(String... paths) throws IOException {
    Path root = Files.createDirectories(directory.resolve("root"));
    for (String path : paths) {
      Path file = root.resolve(path).normalize();
      Files.createDirectories(file.getParent());
      Files.writeString(file, path);
    }
    return Catalog.served(root);
  }

  @Test
  void aDirectoryListsEachKindByName() throws IOException {
    Catalog catalog =
        served(
            "b.yaml",
            "a/c.yaml",
            "a/too/deep.yaml",
            "target/t.yaml",
            "rules/r.yaml",
            "rules/r.yml",
            "debt/d.yml",
            "debt/d.yaml",
            "README.md");

    assertThat(catalog.names(SCENARIO)).containsExactly("a/c", "b", "debt/d");
    assertThat(catalog.find(SCENARIO, "a/c").map(Catalog.Entry::text)).contains("a/c.yaml");
    assertThat(catalog.find(SCENARIO, "a/too/deep")).isEmpty();
    assertThat(catalog.find(SCENARIO, "target/t")).isEmpty();
    assertThat(catalog.names(RULES)).containsExactly("r");
    assertThat(catalog.names(RUNBOOK)).isEmpty();
    assertThat(catalog.find(DECISION, "d").map(Catalog.Entry::text)).contains("debt/d.yml");
  }

  @Test
  void aDirectoryShowsFilesThatAreAddedLater() throws IOException {
    Catalog catalog = Catalog.served(directory.resolve("root"));
    assertThat(catalog.list(SCENARIO)).isEmpty();

    served("new.yaml");

    assertThat(catalog.names(SCENARIO)).containsExactly("new");
  }

  @Test
  void aFullNameWinsOverLastParts() throws IOException {
    Catalog catalog = served("x.yaml", "a/x.yaml", "a/y.yaml", "b/y.yaml", "b/zy.yaml");

    assertThat(catalog.matching(SCENARIO, "x"))
        .extracting(Catalog.Entry::name)
        .containsExactly("x");
    assertThat(catalog.matching(SCENARIO, "y"))
        .extracting(Catalog.Entry::name)
        .containsExactly("a/y", "b/y");
  }

  @Test
  void aNameCannotLeaveTheDirectory() throws IOException {
    Catalog catalog = served("a/x.yaml", "../outside/private.yaml");
    Path outside = directory.resolve("outside");
    Files.createSymbolicLink(directory.resolve("root/link"), outside);

    assertThat(
            Stream.of("../outside/private", outside + "/private", "link/private", "a/../a/x", ""))
        .allSatisfy(
            name -> {
              assertThat(catalog.find(SCENARIO, name)).isEmpty();
              assertThat(catalog.matching(SCENARIO, name)).isEmpty();
            });
  }

  @Test
  void ruleTestsAreNotRules() {
    assertThat(Catalog.installed().names(RULE_TESTS)).contains("tests/mysql");
    assertThat(Catalog.installed().names(RULES))
        .contains("blind-spots/none")
        .doesNotContain("tests/mysql");
  }

  @ParameterizedTest
  @EnumSource(names = {"RULES", "RUNBOOK", "DASHBOARD", "RESPONDER"})
  void everyPackagedFileIsInAnIndex(EntryKind kind) {
    assertThat(Catalog.bundled().names(kind))
        .isNotEmpty()
        .containsExactlyInAnyOrderElementsOf(
            Catalog.installed().names(kind).stream().filter(name -> !name.contains("/")).toList());
  }

  @Test
  void releasedFilesKeepTheirOrder() {
    assertThat(Catalog.bundled().list(RULES))
        .extracting(Catalog.Entry::fileName)
        .startsWith(Stream.of(RulePack.values()).map(RulePack::fileName).toArray(String[]::new));
    assertThat(Catalog.bundled().names(RUNBOOK))
        .startsWith("split-brain", "multiple-leaders", "impossible-timestamps");
  }

  @Test
  void frozenModelsReadTheirOwnCopies() {
    assertThat(Model.V1.rulePacks()).containsExactly(RulePack.TRUTH_HEALTH, RulePack.ASYNC_HEALTH);
    assertThat(Model.V2.rulePacks()).isEqualTo(RulePack.standardPacks());
    assertThat(Catalog.onClassPath(Model.V1.trainingDirectory()).list(RUNBOOK))
        .hasSize(30)
        .allSatisfy(entry -> assertThat(entry.location()).startsWith("/models/2/"));
  }

  @ParameterizedTest
  @CsvSource({"RULES, 11", "RUNBOOK, 53", "SCENARIO, 41", "RESPONDER, 41"})
  void models3And4ReadTheirOwnCopies(EntryKind kind, int count) {
    for (Model model : List.of(Model.V3, Model.V4)) {
      assertThat(Catalog.onClassPath(model.trainingDirectory()).list(kind))
          .hasSize(count)
          .allSatisfy(
              entry -> assertThat(entry.location()).startsWith("/models/" + model.number() + "/"));
    }
  }

  @ParameterizedTest
  @CsvSource({"RULES, 11", "RUNBOOK, 53", "SCENARIO, 42", "RESPONDER, 42"})
  void model5ReadsItsOwnCopies(EntryKind kind, int count) {
    assertThat(Catalog.onClassPath(Model.V5.trainingDirectory()).list(kind))
        .hasSize(count)
        .allSatisfy(entry -> assertThat(entry.location()).startsWith("/models/5/"));
  }

  /** A run finds its model's version of a rule file or runbook through the current one. */
  @ParameterizedTest
  @EnumSource(names = {"RULES", "RUNBOOK"})
  void releasedNamesRemain(EntryKind kind) {
    for (Model model : Model.values()) {
      assertThat(Catalog.bundled().names(kind))
          .containsSubsequence(Catalog.onClassPath(model.trainingDirectory()).names(kind));
    }
  }
}
