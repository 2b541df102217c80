package dev.skew.rehearse.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks the scenario table against the files. Run with {@code -Dupdate=true} to regenerate it. */
class ScenarioCatalogPageIT {

  private static final String BEGIN = "<!-- catalog: written from the files -->\n";
  private static final String END = "<!-- end of catalog -->";

  @Test
  void everyBuiltInScenarioHasATakeaway() throws IOException, ScenarioException {
    for (Path file : listed()) {
      assertThat(ScenarioReader.read(file).teaches()).as(file.toString()).isNotBlank();
    }
  }

  @Test
  void scenarioTableMatchesTheFiles() throws IOException, ScenarioException {
    Path file = ScenarioSchemaIT.DIRECTORY.resolve("README.md");
    String page = Files.readString(file);
    int begin = page.indexOf(BEGIN) + BEGIN.length();
    assertThat(begin).isBetween(BEGIN.length(), page.indexOf(END));
    if (Boolean.getBoolean("update")) {
      page = page.substring(0, begin) + table() + page.substring(page.indexOf(END));
      Files.writeString(file, page);
    }

    assertThat(page.substring(begin, page.indexOf(END))).isEqualTo(table());
  }

  private static String table() throws IOException, ScenarioException {
    StringBuilder table = new StringBuilder("| Scenario | Takeaway |\n| --- | --- |\n");
    for (Path file : listed()) {
      String path = ScenarioSchemaIT.DIRECTORY.relativize(file).toString();
      Scenario scenario = ScenarioReader.read(file);
      String name = path.substring(0, path.length() - ".yaml".length());
      table.append("| [%s](%s) ".formatted(name, path));
      table.append("| %s |\n".formatted(cell(scenario.teaches())));
    }
    return table.toString();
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
