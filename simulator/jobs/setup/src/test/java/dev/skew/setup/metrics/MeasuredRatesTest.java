package dev.skew.setup.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.init.Notes;
import java.util.List;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;

class MeasuredRatesTest {

  private final Measurements measurements = new Measurements(List.of());
  private final PageSummary summary = new PageSummary(measurements, "", OptionalDouble.empty());
  private final Notes notes = new Notes();

  /** Scrapes a counter every 15 seconds. */
  private void scrape(String pod, int code, int from, int to, double first, double perSecond) {
    Labels series =
        Labels.of(
            Labels.NAME, "http_requests_total", "job", "web", "instance", pod, "code", "" + code);
    for (int time = from; time <= to; time += 15) {
      summary.sample(series, first + perSecond * (time - from), time);
    }
  }

  private Program finish() {
    summary.finish(900);
    measurements.explain(notes);
    return measurements.programs().get(0);
  }

  private static double rate(Program program) {
    return program.traffic().orElseThrow().perSecond().orElseThrow();
  }

  @Test
  void aYoungServerWithStaggeredScrapesGivesTheFullRate() {
    for (int pod = 0; pod < 3; pod++) {
      scrape("p" + pod, 200, 720 + 5 * pod, 899, 1e6, 10);
    }

    Program web = finish();

    assertThat(rate(web)).isCloseTo(30, within(0.01));
    assertThat(web.instances()).isEqualTo(3);
    assertThat(notes.sections().toString()).contains("only time with samples: web (2m55s)");
  }

  @Test
  void aGapDoesNotCountWhetherTargetsSurviveRestartOrAreReplaced() {
    scrape("survives", 200, 0, 300, 0, 10);
    scrape("survives", 200, 600, 900, 6000, 10);
    scrape("restarts", 200, 0, 300, 5000, 10);
    scrape("restarts", 200, 600, 900, 20, 10);
    scrape("old", 200, 0, 300, 0, 10);
    scrape("new", 200, 600, 900, 2000, 10);

    Program web = finish();

    assertThat(rate(web)).isCloseTo(30, within(0.01));
    assertThat(web.instances()).isEqualTo(3);
    assertThat(notes.sections().toString()).contains("web (10m)");
  }

  @Test
  void podsThatRollCountOnlyWhileTheyRun() {
    for (int pod = 0; pod < 2; pod++) {
      int change = 400 + 480 * pod;
      scrape("old" + pod, 200, 0, change, 1e6, 15);
      scrape("new" + pod, 200, change + 5, 900, 75, 15);
    }

    Program web = finish();

    assertThat(rate(web)).isCloseTo(30, within(0.3));
    assertThat(web.instances()).isEqualTo(2);
    assertThat(notes.sections()).isEmpty();
  }

  @Test
  void anOldProcessCountsBeforeItsFirstScrape() {
    scrape("a", 200, 0, 900, 0, 10);
    scrape("discovered", 200, 600, 900, 1e6, 10);

    assertThat(rate(finish())).isCloseTo(20, within(0.01));
  }

  @Test
  void aRenamedTargetDoesNotCountTwice() {
    scrape("a", 200, 0, 450, 1e6, 10);
    scrape("b", 200, 465, 900, 1e6 + 4650, 10);

    assertThat(rate(finish())).isCloseTo(10, within(0.01));
  }

  @Test
  void theFirstErrorsCountButNotThePastOfASeriesThatWasDropped() {
    scrape("a", 200, 0, 900, 0, 9.9);
    scrape("a", 500, 840, 900, 90, 0);
    scrape("a", 503, 840, 900, 1e6, 0);

    assertThat(finish().traffic().orElseThrow().errors()).isCloseTo(0.01, within(1e-6));
  }

  @Test
  void aFailedScrapeOfOneTargetLosesNothing() {
    scrape("a", 200, 0, 900, 0, 10);
    scrape("b", 200, 0, 300, 0, 10);
    scrape("b", 200, 600, 900, 6000, 10);

    assertThat(rate(finish())).isCloseTo(20, within(0.01));
  }

  @Test
  void aSingleSampleGivesNoRate() {
    scrape("a", 200, 900, 900, 5000, 10);

    assertThat(finish().traffic().orElseThrow().perSecond()).isEmpty();
    assertThat(notes.sections().toString()).contains("Too few samples for a rate");
  }
}
