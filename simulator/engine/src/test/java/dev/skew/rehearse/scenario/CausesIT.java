package dev.skew.rehearse.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.kernel.Seed;
import dev.skew.world.fault.nemesis.PlannedEntry;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class CausesIT {

  private static final String TIMELINE =
      """
      name: causes
      duration: 5m
      topology: { nodes: [{ role: etcd, count: 3 }] }
      timeline:
        - { id: always, at: [1s, 9s], fault: chaos node slow --factor 2 --nodes 1 }
        - { id: a1, cause: a, at: 10s, fault: chaos node pause --nodes 1 }
        - { id: b1, cause: b, at: 10s, fault: chaos node crash --nodes 1 }
        - { id: a2, cause: a, at: 20s, fault: chaos node crash --nodes 1 }
        - { id: c1, cause: c, at: 10s, fault: chaos node restart --nodes 1 }
      """;

  private static final String DRILL =
      """
      drill:
        debrief: "general\\n\\nlast"
        causes:
          - { name: a, debrief: about a }
          - { name: b, debrief: about b }
          - { name: c, debrief: about c }
      """;

  @Test
  void aRunHasTheCommonEntriesAndThoseOfOneCause() throws Exception {
    Scenario scenario = read(TIMELINE);

    assertThat(LongStream.range(0, 50).mapToObj(seed -> names(scenario, seed)).distinct())
        .containsExactlyInAnyOrder(
            List.of("always", "a1", "a2"), List.of("always", "b1"), List.of("always", "c1"));
  }

  @Test
  void anyFiveConsecutiveSeedsCoverThreeCauses() throws Exception {
    Scenario scenario = read(TIMELINE);

    for (long first = -20; first < 200; first++) {
      assertThat(LongStream.range(first, first + 5).mapToObj(scenario::cause).distinct())
          .hasSize(3);
    }
  }

  @Test
  void causesDoNotMoveTheCommonEntries() throws Exception {
    Scenario with = read(TIMELINE);
    Scenario without = with.withTimeline(with.timeline().subList(0, 1));

    assertThat(PlannedEntry.of(with.timeline(), new Seed(7)))
        .startsWith(PlannedEntry.of(without.timeline(), new Seed(7)).get(0));
    assertThat(without.cause(7)).isEmpty();
  }

  @Test
  void theDebriefStartsWithTheCauseOfTheSeed() throws Exception {
    Scenario scenario = read(TIMELINE + DRILL);

    for (long seed = 0; seed < 3; seed++) {
      assertThat(scenario.debrief(seed))
          .containsExactly("about " + scenario.cause(seed).orElseThrow(), "general", "last");
    }
  }

  @Test
  void theDrillDescribesExactlyTheCausesOfTheTimeline() {
    assertThatThrownBy(() -> read(TIMELINE + DRILL.replace("name: c,", "name: d,")))
        .hasMessageContaining("no timeline entry has the cause \"d\"")
        .hasMessageContaining("the timeline's cause \"c\" is missing");
    assertThatThrownBy(() -> read(TIMELINE + DRILL.replace("name: c,", "name: b,")))
        .hasMessageContaining("duplicate cause \"b\"");
  }

  @Test
  void anInvalidEntryIsNotAlsoReportedAsAMissingCause() {
    assertThatThrownBy(() -> read(TIMELINE.replace("node restart", "node rstart") + DRILL))
        .hasMessageContaining("rstart")
        .hasMessageNotContaining("no timeline entry");
  }

  private static Scenario read(String text) throws ScenarioException {
    return ScenarioReader.read("causes.yaml", text);
  }

  private static List<String> names(Scenario scenario, long seed) {
    return PlannedEntry.of(scenario.timeline(), new Seed(seed)).stream()
        .map(PlannedEntry::name)
        .toList();
  }
}
