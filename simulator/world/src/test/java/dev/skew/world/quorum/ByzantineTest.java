package dev.skew.world.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.world.kv.ClientResponse;
import dev.skew.world.kv.Consistency;
import dev.skew.world.kv.Operation;
import dev.skew.world.kv.Outcome;
import dev.skew.world.quorum.StoreEvent.Accused;
import dev.skew.world.quorum.StoreEvent.ContradictionFound;
import dev.skew.world.quorum.StoreEvent.LieTold;
import dev.skew.world.quorum.StoreEvent.QuarantineDecided;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests which replicas are quarantined for false data, and the results of reads meanwhile. */
class ByzantineTest {

  private static final String KEY = "k1";
  private static final StoreLies FORGED_VALUES = new StoreLies(1, true, false, false);
  private static final StoreLies OLD_VALUES = new StoreLies(1, false, true, false);

  private StoreBench bench = bench(Versioning.HLC);

  /** A store in which only reads detect differences. */
  private static StoreBench bench(Versioning versioning) {
    StoreSettings settings = StoreSettings.of(KeyspaceSettings.of("main", versioning));
    return new StoreBench(
        1, 5, settings.with(repair(StoreSettings.Hints.DEFAULT, StoreSettings.Trees.OFF)));
  }

  private static StoreSettings.Repair repair(StoreSettings.Hints hints, StoreSettings.Trees trees) {
    long grace = StoreSettings.Repair.DEFAULT.tombstoneGraceNanos();
    return new StoreSettings.Repair(true, 0, hints, trees, grace);
  }

  @ParameterizedTest
  @EnumSource(
      value = Versioning.class,
      names = {"VECTOR_CLOCK", "LAST_WRITE_WINS", "HLC", "DB_TIMESTAMP"})
  void outvotedReplicaIsQuarantinedAndTheReadIsCorrect(Versioning versioning) {
    bench = bench(versioning);
    String key = keyNotReplicatedOn(0); // db-0 issues timestamps
    int faulty = bench.replicasOf(key).get(0);
    bench.put(bench.nonReplicaOf(key), key, "v");
    bench.makeByzantine(faulty, FORGED_VALUES);

    ClientResponse read = bench.get(bench.nonReplicaOf(key), key);
    bench.runFor(SimTime.SECOND);

    assertThat(read.values()).containsExactly("v");
    assertThat(accused()).containsExactly(faulty);
    for (int node = 0; node < bench.size(); node++) {
      assertThat(bench.quarantinedAt(node)).containsExactly(faulty);
    }
  }

  private String keyNotReplicatedOn(int node) {
    int number = 0;
    while (bench.replicasOf("k" + number).contains(node)) {
      number++;
    }
    return "k" + number;
  }

  @Test
  void oldValueUnderTheNewestTimestampIsDetected() {
    int faulty = bench.replicasOf(KEY).get(0);
    bench.makeByzantine(faulty, OLD_VALUES);
    bench.put(bench.nonReplicaOf(KEY), KEY, "old");
    bench.put(bench.nonReplicaOf(KEY), KEY, "new");

    ClientResponse read = bench.get(bench.nonReplicaOf(KEY), KEY);

    assertThat(read.values()).containsExactly("new");
    assertThat(accused()).containsExactly(faulty);
  }

  @Test
  void staleReplicaIsNotAContradiction() {
    int stale = bench.replicasOf(KEY).get(0);
    bench.put(bench.nonReplicaOf(KEY), KEY, "old");
    bench.isolate(stale);
    bench.put(bench.nonReplicaOf(KEY), KEY, "new");
    bench.heal();

    ClientResponse read = bench.get(bench.nonReplicaOf(KEY), KEY);

    assertThat(read.values()).containsExactly("new");
    assertThat(bench.count(ContradictionFound.class)).isZero();
  }

  @Test
  void digestThatDoesNotMatchItsRowsIsDetected() {
    StoreSettings settings = StoreSettings.of(KeyspaceSettings.of("main", Versioning.HLC));
    bench = new StoreBench(1, 5, settings);
    int faulty = bench.replicasOf(KEY).get(0);
    bench.put(bench.nonReplicaOf(KEY), KEY, "v");
    bench.makeByzantine(faulty, new StoreLies(1, false, false, true));

    bench.runFor(10 * SimTime.SECOND);

    assertThat(bench.count(LieTold.class)).isPositive();
    assertThat(accused()).containsExactly(faulty);
    assertThat(bench.quarantinedAt(bench.nonReplicaOf(KEY))).containsExactly(faulty);
  }

  @Test
  void falseDigestIsDetectedInAComparisonStartedByAPeer() {
    StoreSettings settings = StoreSettings.of(KeyspaceSettings.of("main", Versioning.HLC));
    bench = new StoreBench(1, 5, settings);
    int faulty = bench.replicasOf(KEY).get(0);
    bench.put(bench.nonReplicaOf(KEY), KEY, "v");
    bench.makeByzantine(faulty, new StoreLies(1, false, false, true));
    bench.drop(
        (from, message) ->
            from == faulty && message instanceof StoreMessage.TreeRoot); // starts no comparison

    bench.runFor(10 * SimTime.SECOND);

    assertThat(bench.count(LieTold.class)).isPositive();
    assertThat(accused()).containsExactly(faulty);
  }

  @Test
  void differingTreesCauseNoAccusation() {
    StoreSettings settings = StoreSettings.of(KeyspaceSettings.of("main", Versioning.HLC));
    bench =
        new StoreBench(
            1, 5, settings.with(repair(StoreSettings.Hints.OFF, StoreSettings.Trees.DEFAULT)));
    int stale = bench.replicasOf(KEY).get(0);
    bench.isolate(stale);
    for (int i = 0; i < 50; i++) {
      bench.put(bench.nonReplicaOf(KEY), "k" + i, "v" + i);
    }
    bench.heal();

    bench.runFor(SimTime.MINUTE);

    assertThat(bench.total(StoreCounters.Counter.TREES_DIFFERED)).isPositive();
    assertThat(accused()).isEmpty();
  }

  @Test
  void twoContradictoryReplicasFailTheReadWithoutAnAccusation() {
    List<Integer> replicas = bench.replicasOf(KEY);
    bench.put(bench.nonReplicaOf(KEY), KEY, "v");
    bench.makeByzantine(replicas.get(0), FORGED_VALUES);
    bench.isolate(replicas.get(2));

    ClientResponse read = bench.get(bench.nonReplicaOf(KEY), KEY);

    assertThat(read.outcome()).isNotEqualTo(Outcome.OK);
    assertThat(read.values()).isEmpty();
    assertThat(bench.count(ContradictionFound.class)).isEqualTo(1);
    assertThat(accused()).isEmpty();
  }

  @Test
  void singleResponseIsAcceptedUnchecked() {
    int faulty = bench.replicasOf(KEY).get(0);
    bench.put(bench.nonReplicaOf(KEY), KEY, "v");
    bench.makeByzantine(faulty, FORGED_VALUES);

    ClientResponse read =
        bench.call(bench.nonReplicaOf(KEY), new Operation.Get(KEY, Consistency.ONE), "");

    assertThat(read.values()).containsExactly("v~db-" + faulty);
    assertThat(accused()).isEmpty();
  }

  @Test
  void replicaThatRelaysAForgedValueIsRepairedAndNotAccused() {
    List<Integer> replicas = bench.replicasOf(KEY);
    int faulty = replicas.get(0);
    int victim = replicas.get(1);
    bench.putPartially(faulty, KEY, "v", Set.of(faulty)); // stored only on the Byzantine node
    bench.makeByzantine(faulty, FORGED_VALUES);
    bench.heal();

    ClientResponse first = bench.get(bench.nonReplicaOf(KEY), KEY);
    List<String> spread = bench.store(victim).row(KEY).orElseThrow().values();
    bench.runFor(30 * SimTime.SECOND); // the Byzantine node replays its hints
    ClientResponse second = bench.get(bench.nonReplicaOf(KEY), KEY);
    bench.runFor(SimTime.SECOND);

    assertThat(first.values()).isEqualTo(spread).containsExactly("v~db-" + faulty);
    assertThat(second.values()).containsExactly("v");
    assertThat(accused()).containsExactly(faulty);
    assertThat(bench.store(victim).row(KEY).orElseThrow().values()).containsExactly("v");
  }

  @Test
  void nothingIsComparedWhereDetectionIsOff() {
    StoreSettings settings =
        StoreSettings.of(KeyspaceSettings.of("main", Versioning.HLC))
            .with(StoreSettings.Byzantine.OFF);
    bench = new StoreBench(1, 5, settings);
    int faulty = bench.replicasOf(KEY).get(0);
    bench.put(bench.nonReplicaOf(KEY), KEY, "v");
    bench.makeByzantine(faulty, FORGED_VALUES);

    ClientResponse read = bench.get(bench.nonReplicaOf(KEY), KEY);

    assertThat(read.values()).containsExactly("v~db-" + faulty);
    assertThat(bench.count(LieTold.class)).isPositive();
    assertThat(bench.count(ContradictionFound.class)).isZero();
  }

  @Test
  void quarantinedNodeIsIgnoredAndReceivesItsWritesLater() {
    List<Integer> replicas = bench.replicasOf(KEY);
    int faulty = replicas.get(0);
    int nonReplica = bench.nonReplicaOf(KEY);
    bench.put(nonReplica, KEY, "old");
    bench.makeByzantine(faulty, FORGED_VALUES);
    bench.get(nonReplica, KEY);
    bench.runFor(SimTime.SECOND);
    long falseResponses = bench.count(LieTold.class);

    ClientResponse written = bench.put(nonReplica, KEY, "new");
    ClientResponse read = bench.get(nonReplica, KEY);
    ClientResponse refused = bench.get(faulty, KEY);
    List<String> missing = bench.store(faulty).row(KEY).orElseThrow().values();
    bench.makeByzantine(faulty, StoreLies.NONE);
    ClientResponse lifted = bench.order(nonReplica, faulty, true, false);
    bench.runFor(SimTime.MINUTE);

    assertThat(written.outcome()).isEqualTo(Outcome.OK);
    assertThat(read.values()).containsExactly("new");
    assertThat(bench.count(LieTold.class)).isEqualTo(falseResponses);
    assertThat(refused.error()).isEqualTo("unavailable: db-" + faulty + " is quarantined");
    assertThat(missing).containsExactly("old");
    assertThat(lifted.outcome()).isEqualTo(Outcome.OK);
    assertThat(bench.store(faulty).row(KEY).orElseThrow().values()).containsExactly("new");
    assertThat(bench.get(faulty, KEY).values()).containsExactly("new");
  }

  @Test
  void concurrentAccusationsProduceOneDecision() {
    int faulty = bench.replicasOf(KEY).get(0);
    bench.put(bench.nonReplicaOf(KEY), KEY, "v");
    bench.makeByzantine(faulty, FORGED_VALUES);

    for (int node = 0; node < bench.size(); node++) {
      if (node != faulty) {
        bench.submit(node, new Operation.Get(KEY, Consistency.QUORUM), "");
      }
    }
    bench.runFor(10 * SimTime.SECOND);

    assertThat(bench.count(Accused.class)).isGreaterThan(1);
    assertThat(bench.count(QuarantineDecided.class)).isEqualTo(1);
    assertThat(bench.store(bench.nonReplicaOf(KEY)).quarantineEpoch()).isEqualTo(1);
  }

  private List<Integer> accused() {
    return bench.events.stream()
        .filter(Accused.class::isInstance)
        .map(event -> ((Accused) event).peer().index())
        .distinct()
        .toList();
  }
}
