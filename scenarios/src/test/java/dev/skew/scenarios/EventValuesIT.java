package dev.skew.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.TraceEvent;
import dev.skew.kernel.TraceFields;
import dev.skew.kernel.TraceListener;
import dev.skew.rehearse.scenario.EventValues;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.Names;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The reader must not refuse a value in {@code where} that a run can produce. */
class EventValuesIT {

  private static final long MAX_EVENTS = PinnedRun.SOAK ? 500_000 : 12_000;

  /** The other fields of a delivered message are its contents, which are too many to collect. */
  private static final Set<String> FIELDS_OF_MESSAGES = Set.of("from", "channel");

  private record Value(String kind, String field, String text) {}

  static List<String> files() throws IOException {
    return PinnedRun.readAll(Model.DEFAULT).stream()
        .filter(pin -> pin.length() == PinnedRun.Length.FULL && pin.events() <= MAX_EVENTS)
        .map(PinnedRun::file)
        .distinct()
        .toList();
  }

  @ParameterizedTest
  @MethodSource("files")
  void everyTracedValueIsKnown(String file) {
    Scenario scenario = Catalog.read(Path.of(file));
    Names names = Names.of(scenario);
    Recorder recorder = new Recorder();

    new Simulation().run(RunRequest.of(scenario, 1), recorder);

    assertThat(recorder.values)
        .isNotEmpty()
        .filteredOn(each -> EventValues.isUnknown(each.kind, each.field, each.text, names))
        .isEmpty();
  }

  private static final class Recorder implements RunListener, TraceFields {
    private final Set<Value> values = new HashSet<>();
    private String kind = "";

    @Override
    public Optional<TraceListener> traceListener() {
      return Optional.of((atNanos, event) -> add(event));
    }

    private void add(TraceEvent event) {
      kind = event.kind();
      event.describe(this);
    }

    @Override
    public TraceFields put(String name, String value) {
      if (!kind.equals("message-delivered") || FIELDS_OF_MESSAGES.contains(name)) {
        values.add(new Value(kind, name, value));
      }
      return this;
    }

    @Override
    public TraceFields put(String name, long value) {
      return this;
    }

    @Override
    public TraceFields put(String name, boolean value) {
      return this;
    }
  }
}
