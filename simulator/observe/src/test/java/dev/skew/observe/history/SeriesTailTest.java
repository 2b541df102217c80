package dev.skew.observe.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.observe.history.SeriesTail.Course;
import dev.skew.observe.telemetry.Samples;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SeriesTailTest {

  private static final long START = 1_800_000_000_000L;
  private static final long SCRAPE = 15_000;

  /** In each case, one sample precedes a tail of eight; x is a stale marker and - no sample. */
  @ParameterizedTest
  @CsvSource({
    "1 1 1 1 1 1 1 1 1, STEADY",
    "7 9 6 8 7 9 7 6 8, STEADY",
    "2 2 0 0 0 0 0 0 0, RESTING",
    "0 0 0 0 0 0 1 0 0, RESTING",
    "0 0 0 0 0 0 0 1 1, CHANGING",
    "2 2 2 3 3 3 4 4 4, CHANGING",
    "0 10 21 30 41 50 60 71 80, GROWING",
    "0 40 60 70 75 78 79 80 81, CHANGING",
    "0 100 195 285 371 452 529 602 672, CHANGING",
    "0 8 20 25 34 31 45 52 60, CHANGING",
    "90 80 70 60 50 40 30 20 10, CHANGING",
    "1 1 1 1 1 1 x - -, INTERRUPTED",
    "- - - - - - 1 1 1, INTERRUPTED",
    "1 1 x 1 1 1 x 1 1, LOOPING",
    "x - - - - - - - -, STEADY"
  })
  void theCourseOfAGauge(String values, Course expected) {
    assertThat(tail(samples(values), HealthyMotion.CONSTANT).course()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "0 5 9 15 20 24 30 35 41, STEADY",
    "0 0 0 1 1 1 1 1 1, STEADY",
    "0 5 10 15 20 20 20 20 20, CHANGING",
    "- - - - - 5 10 15 20, CHANGING",
    "0 5 10 15 20 25 5 10 15, INTERRUPTED",
    "9 14 2 7 12 17 2 7 12, LOOPING"
  })
  void theCourseOfACounter(String values, Course expected) {
    assertThat(tail(samples(values), HealthyMotion.COUNTER).course()).isEqualTo(expected);
  }

  @Test
  void anEventThatAHealthySystemNeverHasMustRecurToBeRepeated() {
    HealthyMotion still = new HealthyMotion(true, 0);

    assertThat(tail(samples("0 0 1 1 1 1 1 1 1"), still).course()).isEqualTo(Course.CHANGING);
    assertThat(tail(samples("0 0 1 1 1 1 2 2 2"), still).course()).isEqualTo(Course.STEADY);
  }

  @Test
  void aGaugeMayMoveAsFarAsItDoesWithoutAFault() {
    Samples falling = samples("9 8 7 6 5 4 3 2 1");

    assertThat(tail(falling, new HealthyMotion(false, 10)).course()).isEqualTo(Course.STEADY);
    assertThat(tail(falling, new HealthyMotion(false, 5)).course()).isEqualTo(Course.CHANGING);
  }

  @ParameterizedTest
  @CsvSource({
    "true, 0 1 1 4 5 5 6 8 9, 10 10 13 14 14 15 17 18 19",
    "true, - - - - - - 1 1 1, 1 1 1 1 1 2 2 2 2",
    "true, 9 14 x 2 7 12 x 2 7, 12 x 2 7 12 x 2 7 12",
    "false, 7 9 6 8 7 9 7 6 8, 9 6 8 7 9 7 6 8 9",
    "false, 0 0 0 0 0 0 1 0 0, 0 0 0 0 0 0 0 0 0",
    "false, 0 1 2 3 4 5 6 7 8, 9 10 11 12 13 14 15 16 17",
    "false, 90009 90008 90007 90006 90005 90004 90003 90002 90001, 90000 89999 89998 89997 89996 89995 89994 89993 89992"
  })
  void aTailContinuesItsSeries(boolean isCounter, String values, String next) {
    Samples samples = samples(values);
    Samples expected = samples(values + " " + next);

    tail(samples, new HealthyMotion(isCounter, 0)).repeatUntil(START + 17 * SCRAPE, samples);

    assertThat(samples.values().mapToLong(Double::doubleToRawLongBits).toArray())
        .isEqualTo(expected.values().mapToLong(Double::doubleToRawLongBits).toArray());
    assertThat(samples.millisAt(samples.size() - 1)).isEqualTo(START + 17 * SCRAPE);
  }

  @Test
  void aTimestampKeepsItsDistanceToThePresentOnlyIfItChanges() {
    Samples restarting = new Samples();
    Samples fixed = new Samples();
    for (int i = 0; i <= 8; i++) {
      restarting.add(START + i * SCRAPE, START / 1e3 + 60.0 * Math.floorDiv(i, 4));
      fixed.add(START + i * SCRAPE, START / 1e3);
    }

    tail(restarting, HealthyMotion.CONSTANT).repeatUntil(START + 21 * SCRAPE, restarting);
    tail(fixed, HealthyMotion.CONSTANT).repeatUntil(START + 21 * SCRAPE, fixed);

    assertThat(restarting.valueAt(21)).isEqualTo(START / 1e3 + 300);
    assertThat(fixed.valueAt(21)).isEqualTo(START / 1e3);
  }

  private static SeriesTail tail(Samples samples, HealthyMotion healthy) {
    return new SeriesTail(samples, healthy, START + 8 * SCRAPE, 8 * SCRAPE, SCRAPE);
  }

  private static Samples samples(String values) {
    Samples samples = new Samples();
    String[] words = values.split(" ", -1);
    for (int i = 0; i < words.length; i++) {
      if (!words[i].equals("-")) {
        samples.add(
            START + i * SCRAPE,
            words[i].equals("x") ? Samples.STALE : Double.parseDouble(words[i]));
      }
    }
    return samples;
  }
}
