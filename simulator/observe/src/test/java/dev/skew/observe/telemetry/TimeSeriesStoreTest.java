package dev.skew.observe.telemetry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.skew.observe.telemetry.LabelMatcher.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;

class TimeSeriesStoreTest {

  private static final long HOUR_MILLIS = 3_600_000;
  private static final Labels UP = Labels.of("__name__", "up", "job", "etcd");
  private static final Labels SENT = Labels.of("__name__", "sent", "To", "b", "job", "etcd");
  private static final Labels LAG = Labels.of("__name__", "lag", "job", "mysql");

  private final TimeSeriesStore store = new TimeSeriesStore(24 * HOUR_MILLIS);

  @Test
  void seriesAreSelectedByTheirLabelsAndInTheirOrder() {
    for (Labels each : List.of(UP, SENT, LAG)) {
      store.add(each, 1000, 1);
    }

    assertThat(selected(LabelMatcher.equal("__name__", "up"))).containsExactly(UP);
    assertThat(selected(LabelMatcher.equal("__name__", "down"))).isEmpty();
    assertThat(selected(LabelMatcher.of(Kind.MATCH, "job", "etcd|mysql")))
        .containsExactly(SENT, LAG, UP);
    assertThat(selected(LabelMatcher.of(Kind.NOT_EQUAL, "job", "etcd"))).containsExactly(LAG);
  }

  @Test
  void everyMatcherOfTheNameApplies() {
    Labels nameless = Labels.of("job", "etcd");
    for (Labels each : List.of(UP, SENT, LAG, nameless)) {
      store.add(each, 1000, 1);
    }
    LabelMatcher either = LabelMatcher.of(Kind.MATCH, "__name__", "up|lag|up|down");

    assertThat(selected(either)).containsExactly(LAG, UP);
    assertThat(selected(either, LabelMatcher.of(Kind.NO_MATCH, "__name__", "l.*")))
        .containsExactly(UP);
    assertThat(selected(either, LabelMatcher.of(Kind.MATCH, "job", "my.*"))).containsExactly(LAG);
    assertThat(selected(LabelMatcher.of(Kind.NO_MATCH, "__name__", "up|lag")))
        .containsExactly(SENT, nameless);
    assertThat(selected(LabelMatcher.of(Kind.MATCH, "__name__", "up|")))
        .containsExactly(UP, nameless);
  }

  @Test
  void aSeriesIsSelectedOnlyForTheTimeInWhichItHasSamples() {
    store.add(UP, 1000, 1);
    store.add(UP, 2000, 1);
    List<LabelMatcher> all = List.of(LabelMatcher.equal("job", "etcd"));

    assertThat(store.select(all, 0, 999)).isEmpty();
    assertThat(store.select(all, 2001, 9000)).isEmpty();
    assertThat(store.select(all, 1500, 1600)).hasSize(1);
  }

  @Test
  void rejectsAnOutOfOrderSample() {
    store.add(UP, 1000, 1);

    assertThatIllegalArgumentException()
        .isThrownBy(() -> store.add(UP, 1000, 2))
        .withMessage(
            "up{job=\"etcd\"}: a sample at 1000 ms must be later than the last one, at 1000 ms");
  }

  @Test
  void dropsASeriesOlderThanTheRetention() {
    store.add(LAG, 0, 1);
    store.add(UP, 0, 1);
    store.add(UP, 30 * HOUR_MILLIS, 1);

    assertThat(store.size().series()).isEqualTo(1);
  }

  @Test
  void aConstantSeriesCompressesWell() {
    for (int i = 0; i < 5760; i++) {
      store.add(UP, i * 15_000L, 1);
    }

    StoreSize size = store.size();

    assertThat(size.samples()).isEqualTo(5760);
    assertThat((double) size.sampleBytes() / size.samples()).isLessThan(0.3);
  }

  private List<Labels> selected(LabelMatcher... matchers) {
    return store.select(List.of(matchers), 0, HOUR_MILLIS).stream().map(Series::labels).toList();
  }
}
