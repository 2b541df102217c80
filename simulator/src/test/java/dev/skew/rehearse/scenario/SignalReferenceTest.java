package dev.skew.rehearse.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.BadFileException;
import dev.skew.world.meter.Signal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks docs/signals.md. Run with {@code -Dupdate=true} to regenerate its table of signals. */
class SignalReferenceTest {

  private static final Path DOCUMENT = Path.of("../docs/signals.md");
  private static final String HEADING = "\n## Signals\n\n";

  @Test
  void documentListsEverySignalAndPreset() throws IOException {
    StringBuilder table =
        new StringBuilder(
            HEADING + "| Signal | Type | Attributes | Description |\n| --- | --- | --- | --- |\n");
    for (Signal signal : Signal.values()) {
      table.append(
          "| `%s` | %s | %s | %s |\n"
              .formatted(
                  BindingTable.spelling(signal),
                  BindingTable.spelling(signal.type()),
                  String.join(", ", signal.attributes()),
                  signal.description()));
    }
    if (Boolean.getBoolean("update")) {
      String page = Files.readString(DOCUMENT);
      Files.writeString(DOCUMENT, page.substring(0, page.indexOf(HEADING)) + table);
    }

    assertThat(Files.readString(DOCUMENT))
        .endsWith(table)
        .contains(MetricPresets.NAMES.stream().map(name -> "/" + name + ".yml)").toList());
  }

  @Test
  void examplesAreValidProfiles() throws IOException, BadFileException {
    List<String> examples =
        Pattern.compile("(?s)```yaml\n(.*?)```")
            .matcher(Files.readString(DOCUMENT))
            .results()
            .map(match -> match.group(1))
            .toList();

    assertThat(examples).isNotEmpty();
    for (String example : examples) {
      assertThat(MonitoringProfile.read("signals.md", example).metrics().entries()).isNotEmpty();
    }
  }
}
