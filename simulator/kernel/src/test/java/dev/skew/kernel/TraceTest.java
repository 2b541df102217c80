package dev.skew.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TraceTest {

  private interface ShipEvent extends TraceEvent {}

  private record Sailed(String kind) implements ShipEvent {
    @Override
    public void describe(TraceFields fields) {}
  }

  private record Landed(String kind) implements ShipEvent {
    @Override
    public void describe(TraceFields fields) {}
  }

  private record Rained(String kind) implements TraceEvent {
    @Override
    public void describe(TraceFields fields) {}
  }

  private final Trace trace = new Trace(new EventQueue());
  private final List<String> received = new ArrayList<>();

  private TraceListener named(String name) {
    return (atNanos, event) -> received.add(name + " " + event.kind());
  }

  private void recordAll() {
    trace.record(new Sailed("sailed"));
    trace.record(new Rained("rained"));
    trace.record(new Landed("landed"));
  }

  @Test
  void listenersReceiveSubscribedEventsInRegistrationOrder() {
    trace.listen(named("harbour"), List.of(ShipEvent.class));
    trace.listen(named("diary"));
    trace.listen(named("gauge"), List.of(Rained.class, Sailed.class));

    recordAll();

    assertThat(received)
        .containsExactly(
            "harbour sailed",
            "diary sailed",
            "gauge sailed",
            "diary rained",
            "gauge rained",
            "harbour landed",
            "diary landed");
  }

  @Test
  void aLateListenerReceivesOnlyLaterEvents() {
    trace.record(new Rained("rained"));
    trace.listen(named("gauge"), List.of(Rained.class));
    trace.record(new Rained("rained again"));

    assertThat(received).containsExactly("gauge rained again");
  }

  @Test
  void recallReplaysTheMostRecentEvents() {
    for (int i = 1; i <= 21; i++) {
      trace.record(new Sailed("ship " + i));
    }

    trace.recall(named("inquiry"));

    assertThat(received)
        .hasSize(20)
        .startsWith("inquiry ship 2", "inquiry ship 3")
        .endsWith("inquiry ship 21");
  }

  @Test
  void listenersDoNotChangeTheHash() {
    Trace unwatched = new Trace(new EventQueue());
    unwatched.record(new Sailed("sailed"));
    trace.listen(named("harbour"), List.of(ShipEvent.class));

    trace.record(new Sailed("sailed"));

    assertThat(trace.hash()).isEqualTo(unwatched.hash());
  }
}
