package dev.skew.incidents.document;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.incident.Row;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FirstPageTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "On-call is paged | true",
        "First detected | true",
        "Alert received in the team channel | true",
        "PagerDuty triggered | true",
        "We receive a high-priority alarm | true",
        "Alert HighErrorRate starts firing | true",
        "Alert: checkout is not responding | true",
        "Paged because the site does not load | true",
        "No alert fires | false",
        "The alert did not fire | false",
        "The alert fires, but nobody is paged | false",
        "We should have been paged | false",
        "The status page is updated | false",
        "Alerts are resolved | false"
      })
  void recognizesAPage(String message, boolean isPage) {
    assertThat(FirstPage.find(List.of(row(0, message)), 0).isPresent()).isEqualTo(isPage);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "HighErrorRate | [FIRING:1] HighErrorRate | true",
        "HighErrorRate | PagerDuty: high error-rate | true",
        "HighErrorRate | high_error_rate fires, and nobody notices | true",
        "HighErrorRate | DiskFull did not fire, but HighErrorRate did | true",
        "NoLeader | No leader fires | true",
        "Down | The alert Down fires | true",
        "Down | The shop is down | false",
        "HighErrorRate | HighErrorRateCritical fires | false",
        "HighErrorRate | HighErrorRate did not fire | false",
        "HighErrorRate | HighErrorRate, DiskFull and Down didn't fire | false",
        "HighErrorRate | DiskFull fires, but HighErrorRate stays silent | false",
        "HighErrorRate | HighErrorRate failed to fire | false",
        "HighErrorRate | HighErrorRate should have fired | false",
        "HighErrorRate | Action item: add HighErrorRate | false",
        "HighErrorRate | HighErrorRate resolved | false",
        "-- | On-call is paged | false"
      })
  void recognizesAnAlertThatFired(String alert, String message, boolean hasFired) {
    assertThat(FirstPage.saysFired(message, alert)).isEqualTo(hasFired);
  }

  @Test
  void prefersAPageFromTheStartOfTheImpactOn() {
    List<Row> rows = List.of(row(0, "Paged"), row(5, "Paged"), row(9, "Paged"));

    assertThat(FirstPage.find(rows, 5)).contains(1);
    assertThat(FirstPage.find(rows, 10)).contains(0);
  }

  private static Row row(long offset, String message) {
    return new Row("a.md", 1, "", null, offset, "", "", message, "", null, "", "");
  }
}
