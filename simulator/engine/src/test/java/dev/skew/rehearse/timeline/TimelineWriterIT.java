package dev.skew.rehearse.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.Trace;
import dev.skew.rehearse.simulation.LiveRun;
import dev.skew.rehearse.simulation.Report.TimelineEntry;
import dev.skew.world.check.Violation;
import dev.skew.world.fault.FaultCommand;
import dev.skew.world.fault.FaultSyntaxException;
import dev.skew.world.fault.grammar.FaultGrammar;
import dev.skew.world.fault.nemesis.FaultEvent;
import dev.skew.world.quorum.StoreEvent;
import dev.skew.world.topology.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

class TimelineWriterIT {

  private static final long END = 9_000_000_000L;

  private static final NodeId STORE = new NodeId(0, "store-0");
  private static final NodeId PEER = new NodeId(1, "store-1");

  private static final String STORES =
      """
      name: stores
      duration: 1s
      topology:
        nodes:
          - { role: store, count: 3 }
      """;

  private final TimelineWriter timeline = new TimelineWriter();

  @Test
  void firstViolationsAreListedAndTheRestCounted() {
    for (int i = 1; i <= 8; i++) {
      timeline.onViolation(violation("acknowledged-writes", "write " + i + " is lost"));
    }
    timeline.onViolation(violation("causality", "an answer before its question"));

    assertThat(timeline.entries(END))
        .extracting(TimelineEntry::text)
        .containsExactly(
            "acknowledged-writes violated: write 1 is lost",
            "acknowledged-writes violated: write 2 is lost",
            "acknowledged-writes violated: write 3 is lost",
            "acknowledged-writes violated: write 4 is lost",
            "acknowledged-writes violated: write 5 is lost",
            "causality violated: an answer before its question",
            "acknowledged-writes violated: 3 more not shown");
  }

  @Test
  void onlyRepeatedNotesAreDropped() throws FaultSyntaxException {
    FaultCommand command =
        FaultGrammar.parse("chaos node crash --nodes 1").steps().get(0).command();

    try (LiveRun run = new LiveRun(STORES)) {
      Trace trace = run.cluster().trace();
      timeline.listenTo(trace, fault -> fault);
      run.cluster().deployment("store").narrate(timeline);
      for (int i = 0; i < 300; i++) {
        trace.record(new StoreEvent.PeerJudged(STORE, PEER, true));
        trace.record(new FaultEvent.Injected("e", command, List.of(PEER)));
        trace.record(new FaultEvent.Refused("e", command, "no " + i));
      }
      trace.record(new StoreEvent.PeerJudged(STORE, PEER, false));
    }

    List<String> texts = timeline.entries(END).stream().map(TimelineEntry::text).toList();
    assertThat(texts).filteredOn(text -> text.startsWith("chaos node crash")).hasSize(300);
    assertThat(texts).filteredOn(text -> text.startsWith("refused: ")).hasSize(300);
    assertThat(texts)
        .filteredOn("store-0 marked store-1 as down"::equals)
        .hasSize(TimelineLines.MAX_NOTES - 1);
    assertThat(texts)
        .endsWith(
            "store-0 marked store-1 as up",
            "101 more notes omitted, most repeated first; use --trace FILE for all events");
  }

  private static Violation violation(String invariant, String detail) {
    return new Violation(1_000_000_000L, invariant, detail, "");
  }
}
