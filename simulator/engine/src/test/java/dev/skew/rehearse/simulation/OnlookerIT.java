package dev.skew.rehearse.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class OnlookerIT {

  private static final String SCENARIO =
      """
      name: watched
      duration: 10s
      topology:
        nodes:
          - { role: etcd, count: 3 }
          - { role: client, count: 1 }
      workloads:
        - { name: config, target: consensus, open: { rate: 20/s }, keys: { count: 5 }, mix: { write: 100 } }
      timeline:
        - { at: 4s, for: 3s, fault: chaos network partition --nodes 1 }
      """;

  /** Polls the leader's commit index at a fixed interval. */
  private static final class Poller implements RunListener, Onlooker {

    private final long intervalNanos;
    private final List<Long> pollTimes = new ArrayList<>();
    private final List<Long> commits = new ArrayList<>();
    private long nextNanos;
    private @Nullable Cluster cluster;

    Poller(long intervalNanos) {
      this.intervalNanos = intervalNanos;
      this.nextNanos = intervalNanos;
    }

    @Override
    public List<Onlooker> onlookers(Cluster watched) {
      cluster = watched;
      return List.of(this);
    }

    @Override
    public long nextNanos() {
      return nextNanos;
    }

    @Override
    public void look(long atNanos) {
      Cluster watched = Objects.requireNonNull(cluster);
      pollTimes.add(watched.queue().nowNanos());
      watched
          .deployment("etcd")
          .leader()
          .ifPresent(leader -> commits.add(watched.consensus().commitIndex(leader)));
      nextNanos += intervalNanos;
    }
  }

  @Test
  void pollingDoesNotChangeTheRun() {
    Report alone = run(RunListener.NONE);

    Poller poller = new Poller(7 * SimTime.MILLISECOND);
    Report watched = run(poller);

    assertThat(poller.commits).hasSizeGreaterThan(500).isSorted();
    assertThat(watched).isEqualTo(alone);
  }

  @Test
  void pollsHappenAtTheRequestedTimes() {
    Poller poller = new Poller(2_500 * SimTime.MILLISECOND);

    run(poller);

    assertThat(poller.pollTimes)
        .containsExactly(
            2_500 * SimTime.MILLISECOND,
            5_000 * SimTime.MILLISECOND,
            7_500 * SimTime.MILLISECOND,
            10_000 * SimTime.MILLISECOND);
  }

  private static Report run(RunListener listener) {
    RunRequest request =
        new RunRequest(TestScenarios.read(SCENARIO), 5, List.of(), OptionalLong.empty());
    return new Simulation().run(request, listener);
  }
}
