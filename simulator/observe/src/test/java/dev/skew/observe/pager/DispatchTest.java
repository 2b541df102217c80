package dev.skew.observe.pager;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.Firing;
import dev.skew.observe.telemetry.Labels;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DispatchTest {

  private static final long SECOND = 1_000;
  private static final String RECEIVERS =
      """
    receivers:
      - { name: pager, pagerduty_configs: [{ routing_key: key }] }
      - { name: chat, slack_configs: [{ api_url: 'https://chat.example' }] }
      - { name: hook, webhook_configs: [{ url: 'https://hook.example' }] }
      - { name: nobody }
    inhibit_rules: [{ source_matchers: [alertname=Backup], target_matchers: [alertname=Slow] }]
    """;

  private static Routing routing(String route) throws BadFileException {
    return Routing.read("alertmanager.yml", "route: {" + route + "}\n" + RECEIVERS);
  }

  private static Firing firing(String name, long fromSeconds, long untilSeconds) {
    return Firing.of(
        Labels.of("alertname", name, "severity", name),
        fromSeconds * SECOND,
        untilSeconds * SECOND,
        0);
  }

  private static Firing cutOff(long fromSeconds, long untilSeconds) {
    Firing whole = firing("A", fromSeconds, untilSeconds);
    return new Firing(
        whole.labels(), 0, whole.firedMillis(), whole.range(), Firing.End.GAP, 1, Map.of());
  }

  private static Deliveries deliver(String route, Firing... firings) throws BadFileException {
    return new Dispatch(routing(route)).add(List.of(firings), 15 * SECOND).until(20_000 * SECOND);
  }

  /** The time in seconds, the reason and the subjects of each notification. */
  private static List<String> sent(Deliveries deliveries) {
    return deliveries.notifications().stream()
        .map(
            each ->
                each.atMillis() / SECOND
                    + " "
                    + each.reason()
                    + " "
                    + each.subjects().stream().map(Firing::alertName).toList())
        .toList();
  }

  @Test
  void aNotificationAnnouncesRepeatsOrOnlyResolves() throws BadFileException {
    Deliveries deliveries =
        deliver(
            "receiver: pager, repeat_interval: 10m",
            firing("A", 0, 1_300),
            firing("B", 100, 1_000));

    assertThat(sent(deliveries))
        .containsExactly(
            "30 NEW_ALERT [A]",
            "330 NEW_ALERT [B]",
            "930 REPEAT [A, B]",
            "1230 RESOLUTION []",
            "1530 RESOLUTION []");
    assertThat(deliveries.notifications())
        .map(Notification::isPage)
        .containsExactly(true, true, true, false, false);
  }

  @Test
  void aDeliveryHasTheFirstNotificationAndTheFirstPage() throws BadFileException {
    Deliveries deliveries =
        deliver(
            "receiver: nobody, routes: [{receiver: chat, continue: true}, {receiver: pager, group_wait: 2m}]",
            firing("A", 10, 200));
    Delivery delivery = deliveries.list().get(0);

    assertThat(
            Stream.of(Reach.values()).map(reach -> delivery.millisOf(reach).orElseThrow() / SECOND))
        .containsExactly(10L, 40L, 130L);
  }

  @Test
  void copiesToSeveralReceiversShareASerial() throws BadFileException {
    Deliveries deliveries =
        deliver(
            "receiver: nobody, repeat_interval: 10m, routes: [{receiver: chat, continue: true}, {receiver: pager}]",
            firing("A", 0, 700));

    assertThat(deliveries.notifications())
        .map(each -> each.receiver() + " " + each.serial())
        .containsExactly("chat 0", "pager 0", "chat 2", "pager 2", "pager 4");
  }

  @Test
  void onlyTheFirstCopyToAPagerCountsAsAPage() throws BadFileException {
    Deliveries deliveries =
        deliver(
            "receiver: nobody, repeat_interval: 10m, routes: [{receiver: chat, continue: true},"
                + " {receiver: pager, continue: true}, {receiver: hook}]",
            firing("critical", 0, 700));
    List<Notification> sent = deliveries.notifications();

    assertThat(sent).hasSize(8);
    assertThat(Notification.indexesOfPages(sent))
        .map(index -> sent.get(index).receiver() + " " + sent.get(index).reason())
        .containsExactly("pager NEW_ALERT", "pager REPEAT");
  }

  @Test
  void groupsThatAreSentAtOnceAreSeparatePages() throws BadFileException {
    Deliveries deliveries =
        deliver("receiver: chat, group_by: [alertname]", firing("A", 0, 100), firing("B", 0, 100));

    assertThat(deliveries.notifications()).map(Notification::serial).containsExactly(0, 1);
  }

  @Test
  void aWebhookPagesOnlyForTheUrgentAlertsOfANotification() throws BadFileException {
    Firing urgent = firing("critical", 0, 100);
    Firing minor = firing("warning", 0, 100);
    Deliveries deliveries = deliver("receiver: hook", urgent, minor);

    assertThat(deliveries.notifications().get(0).paging()).containsExactly(urgent);
    assertThat(deliveries.of(minor).millisOf(Reach.PAGED)).isEmpty();
  }

  @Test
  void anAlertThatFiresAgainBeforeItsResolutionIsSentIsKnownAtOnce() throws BadFileException {
    Firing again = firing("A", 200, 250);
    Firing later = firing("A", 400, 410);
    Deliveries deliveries = deliver("receiver: pager", firing("A", 0, 100), again, later);

    assertThat(sent(deliveries)).containsExactly("30 NEW_ALERT [A]", "330 RESOLUTION []");
    assertThat(deliveries.of(again).millisOf(Reach.PAGED)).hasValue(200 * SECOND);
    assertThat(deliveries.of(later).receipts()).isEmpty();
    assertThat(deliveries.obstaclesTo(later)).isEmpty();
  }

  @Test
  void anAlertThatWasNeverSentIsNotKnownWhenItFiresAgain() throws BadFileException {
    Firing brief = firing("A", 0, 10);
    Firing again = firing("A", 20, 100);
    Deliveries deliveries = deliver("receiver: pager", brief, again);

    assertThat(deliveries.notifications().get(0).subjects()).containsExactly(again);
    assertThat(deliveries.of(again).millisOf(Reach.PAGED)).hasValue(30 * SECOND);
  }

  @Test
  void twoRulesWithTheSameLabelsShareOneNotification() throws BadFileException {
    Deliveries deliveries =
        new Dispatch(routing("receiver: chat"))
            .add(List.of(firing("A", 0, 100)), SECOND)
            .add(List.of(firing("A", 10, 100)), SECOND)
            .until(100 * SECOND);

    assertThat(sent(deliveries)).containsExactly("30 NEW_ALERT [A, A]");
  }

  @ParameterizedTest
  @CsvSource({"15, 340", "120, 580"})
  void anAlertThatAGapCutsOffExpires(long intervalSeconds, long expirySeconds)
      throws BadFileException {
    Deliveries deliveries =
        new Dispatch(routing("receiver: pager, group_interval: 10s"))
            .add(List.of(cutOff(0, 100)), intervalSeconds * SECOND)
            .until(1_000 * SECOND);

    assertThat(sent(deliveries))
        .containsExactly("30 NEW_ALERT [A]", expirySeconds + " RESOLUTION []");
  }

  @Test
  void anAlertThatFiresAgainAfterAShortGapIsOnePage() throws BadFileException {
    Deliveries deliveries =
        deliver("receiver: pager, group_interval: 10s", cutOff(0, 100), firing("A", 300, 500));

    assertThat(sent(deliveries)).containsExactly("30 NEW_ALERT [A]", "500 RESOLUTION []");
  }

  @Test
  void nothingIsSentAfterTheEnd() throws BadFileException {
    Dispatch dispatch =
        new Dispatch(routing("receiver: pager")).add(List.of(firing("A", 0, 100)), SECOND);

    assertThat(sent(dispatch.until(30 * SECOND - 1))).isEmpty();
    assertThat(sent(dispatch.until(30 * SECOND))).containsExactly("30 NEW_ALERT [A]");
  }

  @Test
  void anInhibitorMutesOthersWithoutNotifying() throws BadFileException {
    Routing routing = routing("receiver: chat");
    Deliveries deliveries =
        new Dispatch(routing)
            .add(List.of(firing("Slow", 0, 400)), SECOND)
            .addInhibitors(List.of(firing("Backup", 0, 100)), SECOND)
            .until(1_000 * SECOND);

    assertThat(sent(deliveries)).containsExactly("330 NEW_ALERT [Slow]");
    assertThat(routing.mayInhibitOtherAlerts(Labels.of("alertname", "Backup"))).isTrue();
    assertThat(routing.mayInhibitOtherAlerts(Labels.of("alertname", "Slow"))).isFalse();
    assertThat(Routing.usual().mayInhibitOtherAlerts(Labels.of("severity", "page"))).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "8090, 8100, true",
    "8020, 8060, true",
    "100, 8040, true",
    "8100, 8200, false",
    "7300, 8000, false"
  })
  void anObstacleIsFoundAtTheEndTheMiddleOrTheStart(long from, long until, boolean isFound)
      throws BadFileException {
    Firing slow = firing("Slow", 8_000, 8_100);

    assertThat(deliver("receiver: pager", slow, firing("Backup", from, until)).obstaclesTo(slow))
        .map(Undelivered::cause)
        .isEqualTo(isFound ? List.of(Undelivered.Cause.INHIBITED) : List.of());
  }

  @Test
  void anAlertThatPrometheusDoesNotSendReachesNobody() throws BadFileException {
    Routing routing = routing("receiver: pager");
    Firing unsent = firing("A", 0, 600);
    Firing sent = firing("B", 0, 600);

    Deliveries deliveries =
        new Dispatch(routing)
            .addUnsent(List.of(unsent), "no Alertmanager")
            .add(List.of(sent), 15 * SECOND)
            .until(900 * SECOND);

    assertThat(deliveries.of(unsent).receipts()).isEmpty();
    assertThat(deliveries.obstaclesTo(unsent))
        .containsExactly(new Undelivered(Undelivered.Cause.NOT_SENT, "", "no Alertmanager"));
    assertThat(deliveries.of(sent).receipts()).isNotEmpty();
  }
}
