package dev.skew.serve.cli.alert;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.judge.verdict.Verdict.Kind;
import dev.skew.observe.lint.LintKind;
import dev.skew.serve.cli.TuneFixture;
import dev.skew.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each lint check and each verdict has a page, whose examples give what it says. */
class ExplanationPagesIT {
  private static final Path CHECKS = Checkout.path("docs/checks");
  private static final Path VERDICTS = Checkout.path("docs/verdicts");
  private static final int MAX_LINES = 29;

  /** The runs that the examples of the verdicts need. */
  private static final String RUNS =
      "--faults host-down,host-memory-very-high,host-oom-loop --routine off,rolling-restart=1";

  private final TuneFixture skew;

  ExplanationPagesIT(@TempDir Path directory) {
    skew = new TuneFixture(directory);
  }

  static List<Page> checks() throws IOException {
    return Page.in(CHECKS);
  }

  @ParameterizedTest
  @MethodSource("checks")
  void onlyTheBrokenRuleGetsTheCheck(Page page) throws IOException {
    assertThat(lint(page, "Broken")).containsOnly("docs/checks/" + page.name() + ".md");
    assertThat(lint(page, "Fixed")).isEmpty();
  }

  @Test
  void everyCheckHasAPage() throws IOException {
    assertPages(CHECKS, Arrays.stream(LintKind.values()).map(LintKind::label).toList());
  }

  @Test
  void everyVerdictHasAPage() throws IOException {
    assertPages(VERDICTS, Arrays.stream(Kind.values()).map(Kind::label).toList());
  }

  @Test
  void theBrokenRuleGetsTheVerdictAndTheFixedOneDetects() throws IOException {
    Map<String, String> expected = new TreeMap<>();
    StringBuilder rules = new StringBuilder();
    // Only a history leaves episodes undecided, so TuneHistoryIT tests that verdict.
    for (Page page :
        Page.in(VERDICTS).stream()
            .filter(each -> !each.name().equals(Kind.UNDECIDED.label()))
            .toList()) {
      for (String heading : List.of("Broken", "Fixed")) {
        String alert = page.name().replace('-', '_') + heading;
        rules.append(
            page.block(heading).orElseThrow().replaceFirst("alert: \\w+", "alert: " + alert));
        expected.put(alert, heading.equals("Broken") ? page.name() : Kind.DETECTS.label());
      }
    }
    expected.put("detectsBroken", Kind.NOISY.label());
    write(rules.toString());

    JsonNode report = skew.json("tune rules.yml --seeds 1..2 " + RUNS);

    Map<String, String> verdicts = new TreeMap<>();
    List<String> reasons = new ArrayList<>();
    for (JsonNode rule : report.get("rules")) {
      String verdict = rule.get("verdict").asText();
      verdicts.put(rule.get("name").asText(), verdict);
      reasons.add(rule.get("name") + ": " + rule.get("reason"));
      assertThat(rule.get("page").asText()).isEqualTo("docs/verdicts/" + verdict + ".md");
    }
    assertThat(verdicts).as(String.join("\n", reasons)).isEqualTo(expected);
  }

  @Test
  void checkNamesEachPageOnceAfterTheFindings() throws IOException {
    skew.rules(
        "rules.yml",
        "alert: A, expr: up == bool 0",
        "alert: B, expr: up == bool 1",
        "alert: C, expr: up == 0, for: 20s");

    assertThat(skew.run("check rules.yml").out())
        .containsOnlyOnce("Explained")
        .contains(
            "for: 30s\nExplained in Skew's docs/checks/always-fires.md, docs/checks/rounded-for.md\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"text", "markdown", "html"})
  void tuneNamesThePagesOfAVerdictAndItsProof(String format) throws IOException {
    skew.rules(
        "rules.yml", "alert: A, expr: 'up{job=\"node\"} > 1'", "alert: B, expr: unknown > 1");

    String report =
        skew.run("tune rules.yml --seeds 1..2 --routine off --faults host-down --format " + format)
            .out();

    assertThat(report)
        .contains("docs/verdicts/cannot-fire.md, docs/checks/unreachable-threshold.md");
    assertThat(report.contains("docs/verdicts/not-tested.md")).isEqualTo(format.equals("html"));
  }

  private static void assertPages(Path folder, Iterable<String> names) throws IOException {
    List<Page> pages = Page.in(folder);
    assertThat(pages).map(Page::name).containsExactlyInAnyOrderElementsOf(names);
    String index = Files.readString(folder.resolve("README.md"));
    for (Page page : pages) {
      assertThat(index).contains("](" + page.name() + ".md)");
      assertThat(page.text()).startsWith("# " + page.name() + "\n");
      assertThat(page.text().lines()).hasSizeLessThanOrEqualTo(MAX_LINES);
    }
  }

  /** The pages of the findings and notes of an example. What is given is a system or a profile. */
  private List<String> lint(Page page, String heading) throws IOException {
    write(page.block(heading).orElseThrow());
    String given = page.block("Given").orElse("{}");
    skew.write("given.yml", given);
    String option = given.contains("topology:") ? "--system" : "--profile";

    JsonNode result = skew.json("check rules.yml " + option + " given.yml");

    assertThat(result.get("problems")).isEmpty();
    assertThat(result.get("alerts")).isNotEmpty();
    return result.findValuesAsText("page");
  }

  private void write(String rules) throws IOException {
    skew.write("rules.yml", "groups:\n- name: example\n  rules:\n" + rules.indent(2));
  }

  private static List<Path> files(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.sorted().toList();
    }
  }

  record Page(String name, String text) {
    static List<Page> in(Path folder) throws IOException {
      List<Page> pages = new ArrayList<>();
      for (Path file : files(folder)) {
        String name = file.getFileName().toString().replace(".md", "");
        if (!List.of("README", "wiring").contains(name)) {
          pages.add(new Page(name, Files.readString(file)));
        }
      }
      return pages;
    }

    /** The first YAML block under a heading. */
    Optional<String> block(String heading) {
      return Pattern.compile("(?s)\n## " + heading + "\n.*?```yaml\n(.*?)```")
          .matcher(text)
          .results()
          .map(each -> each.group(1))
          .findFirst();
    }

    @Override
    public String toString() {
      return name;
    }
  }
}
