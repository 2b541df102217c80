package dev.skew.observe.pager;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.AlertState;
import dev.skew.observe.alert.AlertTransition;
import dev.skew.observe.alert.Downtime;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PagerTest {

  private static final String ONE_RECEIVER =
      """
      route: {receiver: r, group_by: [alertname]}
      receivers: [{name: r, webhook_configs: [{url_file: url}]}]
      """;

  private final List<AlertTransition> history = new ArrayList<>();

  @Test
  void waitsForGroupWaitBeforeNotifying() {
    fires(0, "alertname", "A", "i", "1");
    fires(20, "alertname", "A", "i", "2");
    fires(20, "alertname", "B");

    assertThat(pages(ONE_RECEIVER, 60))
        .containsExactly("30s r A{i=\"1\"} firing, A{i=\"2\"} firing", "50s r B firing");
  }

  @Test
  void notifiesOfChangesAtTheGroupInterval() {
    fires(0, "alertname", "A", "i", "1");
    fires(40, "alertname", "A", "i", "2");
    resolves(400, "alertname", "A", "i", "1");

    assertThat(pages(ONE_RECEIVER, 1000))
        .containsExactly(
            "30s r A{i=\"1\"} firing",
            "330s r A{i=\"1\"} firing, A{i=\"2\"} firing",
            "630s r A{i=\"1\"} resolved, A{i=\"2\"} firing");
  }

  @Test
  void doesNotNotifyOfAnAlertThatResolvesDuringGroupWait() {
    fires(0, "alertname", "A");
    resolves(15, "alertname", "A");

    assertThat(pages(ONE_RECEIVER, 10_000)).isEmpty();
  }

  @Test
  void repeatsAtTheFirstFlushAfterFourHours() {
    fires(0, "alertname", "A");

    assertThat(pages(ONE_RECEIVER, 30_000))
        .containsExactly("30s r A firing", "14430s r A firing", "28830s r A firing");
  }

  @Test
  void takesTheFirstRouteThatMatchesUnlessItContinues() {
    String routes =
        """
        route:
          receiver: rest
          group_wait: 0s
          routes:
          - {receiver: log, continue: true, matchers: ['alertname=~".+"']}
          - receiver: data
            match: {team: data}
            routes:
            - {receiver: data-page, matchers: ["{severity=page, env!=test}"]}
          - {receiver: pages, match_re: {severity: "p.*"}}
        receivers:
        - {name: rest, webhook_configs: &hook [{url_file: url}]}
        - {name: log, webhook_configs: *hook}
        - {name: data, webhook_configs: *hook}
        - {name: data-page, webhook_configs: *hook}
        - {name: pages, webhook_configs: *hook}
        """;
    fires(0, "alertname", "A", "team", "data", "severity", "page");
    fires(0, "alertname", "B", "team", "data", "severity", "page", "env", "test");
    fires(0, "alertname", "C", "severity", "page");

    assertThat(pages(routes, 1))
        .extracting(page -> page.substring(0, page.indexOf('{')))
        .containsExactly("0s log A", "0s data-page A", "0s data B", "0s pages C");
  }

  @Test
  void notifiesOfEachAlertSeparatelyWhenGroupingByAllLabels() {
    fires(0, "alertname", "A", "i", "1");
    fires(0, "alertname", "A", "i", "2");

    assertThat(pages(ONE_RECEIVER.replace("alertname", "'...'"), 60)).hasSize(2);
  }

  @Test
  void aPageInhibitsItsWarning() {
    fires(0, "alertname", "A", "severity", "page", "instance", "1");
    fires(0, "alertname", "A", "severity", "warn", "instance", "1");
    fires(0, "alertname", "A", "severity", "warn", "instance", "2");
    resolves(60, "alertname", "A", "severity", "page", "instance", "1");

    assertThat(Sent.pages(Routing.usual(), List.of(), history, 400_000))
        .extracting(PagerTest::format)
        .containsExactly(
            "30s on-call A{instance=\"1\", severity=\"page\"} firing",
            "30s team A{instance=\"2\", severity=\"warn\"} firing",
            "330s on-call A{instance=\"1\", severity=\"page\"} resolved",
            "330s team A{instance=\"1\", severity=\"warn\"} firing,"
                + " A{instance=\"2\", severity=\"warn\"} firing");
  }

  @Test
  void doesNotNotifyWhileSilenced() throws BadFileException {
    Pager pager =
        new Pager(Routing.read("am.yml", ONE_RECEIVER), Downtime.NONE, Pager.Listener.NONE);
    pager.silence(new Silence(List.of(LabelMatcher.equal("alertname", "A")), 0, 100_000));
    fires(0, "alertname", "A");
    pager.receive(history.get(0));

    assertThat(pager.advance(329_999)).isEmpty();
    assertThat(pager.advance(330_000)).hasSize(1);
  }

  @Test
  void recreatesAGroupThatExpiredWhileEmpty() {
    fires(0, "alertname", "A");
    resolves(60, "alertname", "A");
    fires(400, "alertname", "A");

    assertThat(pages(ONE_RECEIVER, 1000))
        .containsExactly("30s r A firing", "330s r A resolved", "430s r A firing");
  }

  private void fires(long seconds, String... labels) {
    change(seconds, AlertState.INACTIVE, AlertState.FIRING, labels);
  }

  private void resolves(long seconds, String... labels) {
    change(seconds, AlertState.FIRING, AlertState.INACTIVE, labels);
  }

  private void change(long seconds, AlertState from, AlertState to, String... labels) {
    long at = seconds * 1000;
    history.add(new AlertTransition(at, Labels.of(labels), from, to, at, 1, Map.of()));
  }

  private List<String> pages(String routing, long seconds) {
    try {
      return Sent.pages(Routing.read("am.yml", routing), List.of(), history, seconds * 1000)
          .stream()
          .map(PagerTest::format)
          .toList();
    } catch (BadFileException e) {
      throw new AssertionError(e);
    }
  }

  private static String format(Page page) {
    List<String> alerts = new ArrayList<>();
    for (Page.Alert each : page.alerts()) {
      Labels labels = each.labels().without(List.of("alertname"));
      alerts.add(
          labels.with(Labels.NAME, each.labels().get("alertname"))
              + (each.isFiring() ? " firing" : " resolved"));
    }
    return page.atMillis() / 1000 + "s " + page.receiver() + " " + String.join(", ", alerts);
  }
}
