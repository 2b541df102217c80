package dev.skew.rehearse.silence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.skew.kernel.SimTime;
import dev.skew.observe.pager.Silence;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SilencesTest {

  private final Silences silences = new Silences();

  @Test
  void anActionLeavesTheNotificationsOfItsOwnMillisecondAsTheyAre() {
    String id = perform(10, add("job=a", 0));
    perform(20, new SilenceAction.Expire(id));

    assertThat(muted()).containsExactly(silence("job=a", 10_001, 20_001));
  }

  @Test
  void anExtensionKeepsTheStart() {
    String id = perform(10, add("job=a", 0));
    perform(40, add("job=a", 0).withId(id));

    assertThat(silences.list())
        .extracting(RunSilence::fromNanos, RunSilence::untilNanos)
        .containsExactly(tuple(10 * SimTime.SECOND, 100 * SimTime.SECOND));
  }

  @Test
  void otherMatchersApplyOnlyFromTheirCommand() {
    String id = perform(10, add("job=a", 0));
    perform(40, add("job=b", 0).withId(id));

    assertThat(muted())
        .containsExactly(silence("job=a", 10_001, 40_001), silence("job=b", 40_001, 100_000));
  }

  @Test
  void aSilenceThatExpiresBeforeItsStartMutesNothing() {
    perform(20, new SilenceAction.Expire(perform(10, add("job=a", 30))));

    assertThat(muted()).singleElement().matches(each -> each.toMillis() <= each.fromMillis());
  }

  @Test
  void equalSilencesGetDifferentIdsThatDoNotDependOnUnlikeOnes() {
    perform(5, add("job=b", 0));
    String first = perform(10, add("job=a", 0));

    assertThat(perform(10, add("job=a", 0))).isNotEqualTo(first);
    assertThat(new Silences().perform(add("job=a", 0), "", 10 * SimTime.SECOND)).isEqualTo(first);
  }

  private String perform(int second, SilenceAction action) {
    return silences.perform(action, "entry", second * SimTime.SECOND);
  }

  private List<Silence> muted() {
    return silences.forPager(0, entry -> true);
  }

  private static Silence silence(String matchers, long fromMillis, long toMillis) {
    return new Silence(Silence.parseMatchers(matchers), fromMillis, toMillis);
  }

  /** A silence of one minute. */
  private static SilenceAction.Add add(String matchers, int delaySeconds) {
    return new SilenceAction.Add(
        "",
        Silence.parseMatchers(matchers),
        Duration.ofSeconds(delaySeconds),
        Duration.ofMinutes(1),
        "",
        "",
        Map.of());
  }
}
