package dev.skew.rehearse.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.testkit.ExpectedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Checks the list of scenarios against the files. Add the row of a new scenario under its subject;
 * {@code .ci/update} rewrites the takeaways.
 */
class ScenarioCatalogPageIT {

  private static final Path PAGE = ScenarioSchemaIT.DIRECTORY.resolve("README.md");
  private static final Pattern ROW = Pattern.compile("(?m)^\\| \\[[^]]+]\\((\\S+\\.yaml)\\) .*$");

  @Test
  void everyBuiltInScenarioHasATakeaway() throws IOException, ScenarioException {
    for (Path file : listed()) {
      assertThat(ScenarioReader.read(file).teaches()).as(file.toString()).isNotBlank();
    }
  }

  @Test
  void everyBuiltInScenarioHasOneRowWithItsTakeaway() throws IOException, ScenarioException {
    Map<String, String> rows = rowsByPath();
    ExpectedText.assertFile(
        PAGE,
        ROW.matcher(Files.readString(PAGE))
            .replaceAll(
                row -> Matcher.quoteReplacement(rows.getOrDefault(row.group(1), row.group()))));

    assertThat(ROW.matcher(Files.readString(PAGE)).results().map(MatchResult::group))
        .containsExactlyInAnyOrderElementsOf(rows.values());
  }

  private static Map<String, String> rowsByPath() throws IOException, ScenarioException {
    Map<String, String> rows = new TreeMap<>();
    for (Path file : listed()) {
      String path = ScenarioSchemaIT.DIRECTORY.relativize(file).toString();
      String name = path.substring(0, path.length() - ".yaml".length());
      String takeaway = cell(ScenarioReader.read(file).teaches());
      rows.put(path, "| [%s](%s) | %s |".formatted(name, path, takeaway));
    }
    return rows;
  }

  private static List<Path> listed() throws IOException {
    return ScenarioSchemaIT.shipped().stream()
        .filter(file -> !ScenarioSchemaIT.isCourseDrill(file))
        .toList();
  }

  private static String cell(String text) {
    return text.replace("|", "\\|");
  }
}
