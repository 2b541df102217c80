package dev.skew.rehearse.tune;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.skew.observe.lint.RuleCoverage;
import dev.skew.rehearse.tune.Outcome.Heard;
import dev.skew.rehearse.tune.Outcome.Presence;
import dev.skew.world.fault.spi.FaultClass;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ScoreTest {

  private static final long FOR_EVER = Long.MAX_VALUE;

  /** From Wilson (1927) and Garwood (1936), as tables have them. */
  @Test
  void intervalsAreThoseOfTheBooks() {
    assertThat(Interval.ofShare(50, 50).low()).isCloseTo(0.9287, within(1e-4));
    assertThat(Interval.ofShare(1, 10).high()).isCloseTo(0.4042, within(1e-4));
    assertThat(Interval.ofRate(0, 1).high()).isCloseTo(3.6889, within(1e-4));
    assertThat(Interval.ofRate(10, 2).low()).isCloseTo(4.7954 / 2, within(1e-4));
  }

  @Test
  void whatIsNeverFoundIsTheSlowest() {
    Score score = score(run(1, alarm(90_000, FOR_EVER)), run(2), run(3, alarm(70_000, 80_000)));

    assertThat(score.found()).containsOnlyKeys(NamedFault.of(FaultClass.CRASH));
    Score.Found found = score.found().values().iterator().next();
    assertThat(found.times()).isEqualTo(2);
    assertThat(found.delay(50)).isEqualTo(30);
    assertThat(found.delay(95)).isInfinite();
    assertThat(found.meanBlindSeconds()).isEqualTo((30 + 180 + 10) / 3.0);
    assertThat(score.resetSeconds()).containsExactly(Double.POSITIVE_INFINITY);
  }

  @Test
  void anAlarmThatComesAnywayIsAboutNothing() {
    Alarm alarm = alarm(90_000, FOR_EVER);
    Score score = score(run(1, alarm), quiet(1, alarm(80_000, FOR_EVER)));

    assertThat(score.findsAnything()).isFalse();
    assertThat(score.isAlwaysOn()).isTrue();
    assertThat(score.inVain()).isEqualTo(2);
    assertThat(score.precision().value()).isZero();
  }

  @Test
  void whatBeganBeforeTheFaultOrLongAfterItIsInVain() {
    Score score = score(run(1, alarm(30_000, 200_000), alarm(241_000, 250_000)));

    assertThat(score.right()).isZero();
    assertThat(score.inVain()).isEqualTo(2);
  }

  @Test
  void anAlertOnTheRecoveryFromALongFaultIsNeitherADetectionNorNoise() {
    Score score =
        score(
            outcome(
                1,
                Optional.of(NamedFault.of(FaultClass.CRASH)),
                List.of(new Presence(10_000, 200_000)),
                alarm(210_000, FOR_EVER)));

    assertThat(score.findsAnything()).isFalse();
    assertThat(score.inVain()).isZero();
  }

  private static Score score(Outcome... outcomes) {
    return Score.of(
        List.of(outcomes), List.of(each -> each.heard().get(0).rules().get(0).alarms()));
  }

  /** Five minutes with a fault in the second of them. */
  private static Outcome run(long seed, Alarm... alarms) {
    return outcome(
        seed,
        Optional.of(NamedFault.of(FaultClass.CRASH)),
        List.of(new Presence(60_000, 120_000)),
        alarms);
  }

  private static Outcome quiet(long seed, Alarm... alarms) {
    return outcome(seed, Optional.empty(), List.of(), alarms);
  }

  private static Outcome outcome(
      long seed, Optional<NamedFault> fault, List<Presence> presences, Alarm... alarms) {
    Observation seen =
        new Observation(
            new RuleCoverage(true, false, List.of()),
            300_000,
            List.of(alarms),
            List.of(),
            List.of(),
            Reading.NONE,
            List.of(),
            List.of());
    Trial trial = new Trial(Tunings.scenario("outage.yaml"), seed, false, fault, Optional.empty());
    return new Outcome(
        Optional.of(trial),
        300_000,
        true,
        presences,
        List.of(new Heard(List.of(seen), List.of())),
        Optional.empty());
  }

  private static Alarm alarm(long fromMillis, long untilMillis) {
    return new Alarm(fromMillis, untilMillis, fromMillis);
  }
}
