package dev.skew.map.coverage;

import static dev.skew.map.trial.RaisedAlert.NEVER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.map.trial.RaisedAlert;
import dev.skew.observe.alert.Firing;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class ResponseTimesTest {
  private static final long START = 100;
  private static final long FIRED = 110;

  private final ResponseTimes times = new ResponseTimes();

  private void addRun(long notified, long paged) {
    RaisedAlert alert =
        new RaisedAlert(0, Firing.of(FIRED, NEVER, START), notified, paged, "on-call");
    times.addRun(START, List.of(alert), OptionalLong.empty());
  }

  @Test
  void aRulePagesOnlyIfItDoesInEveryRun() {
    addRun(120, 150);
    addRun(120, 130);
    assertThat(times.response()).isEqualTo(Failure.Response.PAGES);

    times.addRun(START, List.of(), OptionalLong.empty());
    assertThat(times.response()).isEqualTo(Failure.Response.SOMETIMES);
    assertThat(times.medianDelayMillis()).isEqualTo(30);
  }

  @Test
  void withoutAPageTheDelayIsThatOfTheNotificationOrElseOfTheFiring() {
    addRun(NEVER, NEVER);
    assertThat(times.response()).isEqualTo(Failure.Response.SILENT);
    assertThat(times.medianDelayMillis()).isEqualTo(10);

    addRun(120, NEVER);
    assertThat(times.response()).isEqualTo(Failure.Response.WARNS);
    assertThat(times.medianDelayMillis()).isEqualTo(20);
  }

  @Test
  void aRuleGoesQuietOnlyIfItDoesInMostRuns() {
    addRun(120, 120);
    times.addRun(START, List.of(), OptionalLong.of(70));
    assertThat(times.quietAfterMillis()).isEmpty();

    times.addRun(START, List.of(), OptionalLong.of(90));
    assertThat(times.quietAfterMillis()).hasValue(70);
  }

  @Test
  void alertsEndBeforeTheyAreDueOnlyIfAllOfThemDo() {
    RaisedAlert brief = new RaisedAlert(0, Firing.of(FIRED, 115, START), NEVER, NEVER, "", true);
    times.addRun(START, List.of(brief), OptionalLong.empty());
    times.addRun(START, List.of(), OptionalLong.empty());
    assertThat(times.firings()).isEqualTo(new Failure.Firings(1, true));

    addRun(NEVER, NEVER);
    assertThat(times.firings()).isEqualTo(new Failure.Firings(2, false));
  }
}
