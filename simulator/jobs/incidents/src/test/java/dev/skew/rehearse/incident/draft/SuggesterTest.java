package dev.skew.rehearse.incident.draft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.incident.Row;
import dev.skew.rehearse.incident.Timeline;
import dev.skew.rehearse.incident.draft.RowDecision.Part;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code timelines.txt} cannot express: actors, reasons, findings and the inventory. */
class SuggesterTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "etcd-1 reboots|assumed duration 45s",
        "Rebooted etcd-1|assumed duration 45s",
        "No alert, but etcd-1 has a memory leak|assumed rate 200MiB/s",
        "The etcd disk is slow|assumed latency 200ms and target etcd-2",
        "etcd-1 crashed and etcd-1 is back|assumed duration 30s",
        "etcd-1 reboots for 3 minutes|''",
        "kv-7 crashed|kv-7 is not a known node of a simulated system",
        "The database is down|the document does not name the database product",
        "A switch fails|not a fault of a named data store"
      })
  void theReasonStatesWhatIsAssumedOrMissing(String row, String reason) {
    assertThat(inputs(row).suggestions().get(0).reason()).isEqualTo(reason);
  }

  @Test
  void anActorIsNoHostAndHidesNoFault() {
    Timeline timeline =
        new Timeline(
            "",
            List.of(
                row(0, "monitoring", "etcd-1 crashes"),
                row(1, "Sam2", "With Sam2 watching etcd-2 froze")));

    assertThat(DraftInputs.of(timeline).suggestions())
        .extracting(RowDecision::command)
        .containsExactly(
            "chaos node crash --kind kill --nodes etcd-1", "chaos node pause --nodes etcd-2");
  }

  @Test
  void aFindingAfterTheEndDescribesThePast() {
    DraftInputs inputs =
        inputs(
            "Upload success drops to 0%",
            "Incident resolved",
            "Found \"No space left on device\" in the MySQL logs from the time of the outage",
            "Expanded the disk");

    assertThat(inputs.suggestions().stream().flatMap(each -> each.parts().stream()))
        .containsExactly(
            new Part("chaos node disk --fault full --nodes mysql-0", false, true, true));
  }

  @Test
  void aReturnAfterARepairIsPartOfTheAction() {
    assertThat(inputs("etcd-1 froze", "Rebooted etcd-1", "etcd-1 is back").suggestions())
        .extracting(RowDecision::isAction)
        .containsExactly(false, false, true);
  }

  @Test
  void onlyTheSystemsThatCommandsNeedAreSimulated() {
    DraftInventory named = inputs("MariaDB on db-4 is fine", "Consul on kv-7 crashed").nodes();
    DraftInventory needed = named.including(List.of("chaos node crash --nodes etcd-0"));
    List<String> unspecific = List.of("chaos node crash --nodes 1");

    assertThat(needed.sizes()).containsOnlyKeys("etcd");
    assertThat(needed.assumptions()).containsExactly("The etcd nodes stand in for consul.");
    assertThat(Timelines.draft("MySQL is fine", "The idle service is fine").yaml())
        .doesNotContain("role: mysql", "service: idle");
    assertThat(named.including(unspecific).sizes()).containsOnlyKeys("mysql");
    assertThat(inputs("A node crashed").nodes().including(unspecific).assumptions())
        .containsExactly("The commands name no system; the draft uses etcd.");
  }

  @ParameterizedTest
  @CsvSource({"checkout-service crashes, checkout-service", "The payments service died, payments"})
  void aServiceOfTheRowsIsSimulatedOnlyForAGivenCommand(String row, String service) {
    Draft draft = Timelines.draft(row);
    String command = "chaos node crash --nodes " + service + "-1";

    assertThat(inputs(row).suggestions().get(0).parts()).isEmpty();
    assertThat(DraftIT.entries(draft.withCommands(Map.of(0, command)).scenario()))
        .containsExactly("2m " + command);
  }

  private static DraftInputs inputs(String... rows) {
    return DraftInputs.of(Timelines.every(Duration.ofMinutes(10), List.of(rows)));
  }

  private static Row row(int minute, String actor, String message) {
    long nanos = Duration.ofMinutes(minute).toNanos();
    return new Row("", 1, "", null, nanos, "", actor, message, "", null, "", "");
  }
}
