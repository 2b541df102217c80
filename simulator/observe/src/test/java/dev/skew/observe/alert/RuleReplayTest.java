package dev.skew.observe.alert;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.RandomSource;
import dev.skew.kernel.Seed;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RuleReplayTest {

  private static final int SAMPLES = 120;

  /** Rules that read each other's output, in an order that both evaluation methods must respect. */
  private static final String RULES =
      """
      groups:
      - name: first
        rules:
        - {record: "x:sum", expr: "sum by (job) (x)"}
        - {alert: Sum, expr: "x:sum > 3", for: 30s, keep_firing_for: 45s}
        - {alert: Value, expr: "x > 1", labels: {v: "{{ $value }}", job: fixed}}
        - {alert: Fails, expr: "x * on (job) y"}
      - name: second
        interval: 40s
        limit: 2
        rules:
        - {alert: Reads, expr: "count(ALERTS{alertname='Sum'}) > 0", for: 40s}
        - {alert: Many, expr: "x > 2"}
        - {alert: Span, expr: "x > 0 and x @ start() > 0"}
      - name: third
        interval: 10s
        query_offset: 20s
        rules:
        - {alert: Itself, expr: "x > 1 unless ALERTS{alertname='Itself'}", for: 10s}
        - {alert: Asks, expr: "x > 2", annotations: {a: "{{ query \\"sum(ALERTS)\\" }}"}}
      - name: fourth
        rules:
        - {alert: Late, expr: "ALERTS{alertname='Asks'}", for: 15s}
        - {alert: Quiet, expr: "absent(x)"}
      """;

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16})
  void matchesStepByStepEvaluation(long seed) {
    List<RuleGroup> groups = AlertFixture.groups(RULES);
    Phases phases = seed % 4 == 0 ? Phases.NONE : Phases.spread(new Seed(seed));

    List<AlertTransition> replayed = input(groups, seed).replay(phases, 1800);
    List<AlertTransition> stepped = input(groups, seed).step(phases, 1800);

    assertThat(stepped).hasSizeGreaterThan(20);
    assertThat(replayed).isEqualTo(stepped);
  }

  @Test
  void splitsLongRangesIntoSeveralQueries() {
    List<RuleGroup> groups =
        AlertFixture.groups("groups: [{name: g, rules: [{alert: A, expr: x}]}]");
    AlertFixture fixture = new AlertFixture(groups).with("x", "_x12000 1 stale");

    List<AlertTransition> transitions = fixture.replay(Phases.NONE, 12_100 * 15);

    assertThat(transitions)
        .extracting(AlertTransition::atMillis)
        .containsExactly(180_000_000L, 180_015_000L);
  }

  private static AlertFixture input(List<RuleGroup> groups, long seed) {
    RandomSource random = new Seed(seed).random();
    AlertFixture fixture = new AlertFixture(groups);
    for (String series : List.of("x{job='a',i='1'}", "x{job='a',i='2'}", "x{job='b',i='1'}")) {
      fixture.with(series, values(random, 5));
    }
    return fixture
        .with("y{job='a',k='1'}", values(random, 1))
        .with("y{job='a',k='2'}", values(random, 1));
  }

  /** Plateaus with gaps, so that alerts have time to fire. */
  private static String values(RandomSource random, int bound) {
    StringBuilder values = new StringBuilder();
    int count = 0;
    while (count < SAMPLES) {
      int length = 1 + random.nextInt(8);
      int kind = random.nextInt(8);
      String value = kind == 0 ? "_" : kind == 1 ? "stale" : String.valueOf(random.nextInt(bound));
      values.append((value + " ").repeat(length));
      count += length;
    }
    return values.toString();
  }
}
