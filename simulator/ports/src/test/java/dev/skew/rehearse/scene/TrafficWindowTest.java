package dev.skew.rehearse.scene;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.scene.TrafficCounters.Edge;
import dev.skew.world.meter.Histogram;
import java.util.List;
import org.junit.jupiter.api.Test;

class TrafficWindowTest {

  private static final Edge EDGE = new Edge("web", "orders");

  private Histogram durations = Histogram.ofRequests();
  private long rejected;

  private final TrafficWindow window =
      new TrafficWindow(
          List.of(
              new TrafficCounters() {
                @Override
                public List<Component> components() {
                  return List.of();
                }

                @Override
                public List<Edge> edges() {
                  return List.of(EDGE);
                }

                @Override
                public void read(Sink sink) {
                  sink.calls(EDGE, durations, rejected, rejected);
                }
              }));

  @Test
  void coversTheLastTenSeconds() {
    run(30, 5, 2_000);
    run(10, 20, 80);

    assertThat(flow().perSecond()).isEqualTo(20);
    assertThat(flow().meanSeconds()).isCloseTo(0.08, within(1e-9));
    assertThat(flow().p99Seconds()).isCloseTo(0.0995, within(1e-9));
  }

  @Test
  void aRestartLosesNoCalls() {
    run(5, 20, 1);
    durations = Histogram.ofRequests();
    run(5, 20, 1);

    assertThat(flow().perSecond()).isEqualTo(20);
  }

  @Test
  void rejectedCallsAreErrorsWithoutALatency() {
    run(1, 0, 0);
    assertThat(flow().errorRatio()).isNaN();

    rejected = 8;
    run(1, 0, 0);
    assertThat(flow()).isEqualTo(new TrafficGraph.Flow(EDGE, 4, 1, Double.NaN, Double.NaN));
  }

  private void run(int seconds, int perSecond, long millis) {
    for (int second = 0; second < seconds; second++) {
      for (int call = 0; call < perSecond; call++) {
        durations.observeNanos(millis * SimTime.MILLISECOND);
      }
      window.advance();
    }
  }

  private TrafficGraph.Flow flow() {
    return window.graph().flows().get(0);
  }
}
