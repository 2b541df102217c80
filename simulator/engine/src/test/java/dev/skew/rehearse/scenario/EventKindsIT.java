package dev.skew.rehearse.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.testkit.Checkout;
import dev.skew.testkit.ExpectedText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Checks the list of events against the sources. Run {@code .ci/update} to regenerate it, and then
 * recompile.
 */
class EventKindsIT {

  private static final Path LIST =
      Checkout.path(
          "simulator/engine/src/main/resources/dev/skew/rehearse/scenario", EventKinds.FILE);

  /** An event that only backs a log line and is never traced. */
  private static final String LOG_ONLY = "ProcessStarting.java";

  @Test
  void eventListMatchesTheSources() throws IOException {
    Map<String, Set<String>> fields = EventSources.read(sources());
    Map<String, String> owners = ownersOf(fields.keySet());
    StringBuilder lines = new StringBuilder();
    fields.forEach(
        (kind, names) ->
            lines.append(
                "%s %s %s\n"
                    .formatted(
                        kind,
                        owners.getOrDefault(kind, EventKinds.SHARED),
                        String.join(" ", names))));
    String events = lines.toString();
    ExpectedText.assertFile(LIST, events);
  }

  @Test
  void eventIncludesItsOwnAndNestedFields() {
    Map<String, List<String>> fields = EventKinds.fields();

    assertThat(fields.get("fault-refused")).containsExactly("command", "entry", "reason");
    assertThat(fields.get("act-failed")).containsExactly("answer", "command", "entry");
    assertThat(fields.get("term-changed")).containsExactly("from", "node", "term");
    assertThat(fields.get("message-delivered")).contains("channel", "sent-nanos", "error");
  }

  @Test
  void anEventNamesItsSystemUnlessAnyMachineCanHaveIt() {
    assertThat(EventKinds.systemOf("replica-promoted")).contains("mysql");
    assertThat(EventKinds.systemOf("postgres-promoted")).contains("postgres");
    assertThat(EventKinds.systemOf("hint-stored")).contains("store");
    assertThat(EventKinds.systemOf("oom-killed")).isEmpty();
  }

  /** A kind belongs to a system if it is gone without the sources of that system. */
  private static Map<String, String> ownersOf(Set<String> kinds) throws IOException {
    Map<String, String> owners = new HashMap<>();
    List<Path> sources = sources();
    for (String owner : sources.stream().map(EventKindsIT::ownerOf).distinct().toList()) {
      if (!owner.equals(EventKinds.SHARED)) {
        Set<String> ofOthers =
            EventSources.read(
                    sources.stream().filter(each -> !ownerOf(each).equals(owner)).toList())
                .keySet();
        kinds.stream()
            .filter(kind -> !ofOthers.contains(kind))
            .forEach(kind -> owners.put(kind, owner));
      }
    }
    return owners;
  }

  /** Every machine has the events of the host system. The store's protocol is in the world. */
  private static String ownerOf(Path source) {
    Path systems = Checkout.path("simulator", "systems");
    if (source.startsWith(systems) && !source.startsWith(systems.resolve("host"))) {
      return systems.relativize(source).getName(0).toString();
    }
    return source.resolveSibling("").endsWith("quorum") ? "store" : EventKinds.SHARED;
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
