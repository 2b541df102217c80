package dev.skew.rehearse.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Checks the list of events against the sources. Run with {@code -Dupdate=true} to regenerate it,
 * and then recompile.
 */
class EventKindsIT {

  private static final Path LIST =
      Checkout.path(
          "simulator/engine/src/main/resources/dev/skew/rehearse/scenario", EventKinds.FILE);

  /** An event that only backs a log line and is never traced. */
  private static final String LOG_ONLY = "ProcessStarting.java";

  @Test
  void eventListMatchesTheSources() throws IOException {
    String events =
        EventSources.read(sources()).entrySet().stream()
            .map(event -> event.getKey() + " " + String.join(" ", event.getValue()) + "\n")
            .collect(Collectors.joining());
    if (Boolean.getBoolean("update")) {
      Files.writeString(LIST, events);
    }

    assertThat(Files.readString(LIST)).isEqualTo(events);
  }

  @Test
  void eventIncludesItsOwnAndNestedFields() {
    Map<String, List<String>> fields = EventKinds.fields();

    assertThat(fields.get("fault-refused")).containsExactly("command", "entry", "reason");
    assertThat(fields.get("act-failed")).containsExactly("answer", "command", "entry");
    assertThat(fields.get("term-changed")).containsExactly("from", "node", "term");
    assertThat(fields.get("message-delivered")).contains("channel", "sent-nanos", "error");
  }

  /** The sources whose events reach the trace of a run. */
  private static List<Path> sources() throws IOException {
    return Checkout.mainSources().entrySet().stream()
        .filter(source -> source.getKey().matches("dev\\.skew\\.(kernel|world|system)\\..*"))
        .map(Map.Entry::getValue)
        .filter(file -> !file.endsWith(LOG_ONLY))
        .toList();
  }
}
