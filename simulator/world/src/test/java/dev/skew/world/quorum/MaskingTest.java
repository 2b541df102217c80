package dev.skew.world.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.kernel.SimTime;
import dev.skew.world.kv.ClientResponse;
import dev.skew.world.kv.Consistency;
import dev.skew.world.kv.Operation;
import dev.skew.world.kv.Outcome;
import dev.skew.world.quorum.StoreEvent.Accused;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests reads of values that only one replica has, when one replica may be Byzantine. */
class MaskingTest {

  private static final String KEY = "k1";
  private static final StoreLies FORGED_VALUES = new StoreLies(1, true, false, false);

  private StoreBench bench = bench(Versioning.HLC, 1, StoreSettings.Trees.OFF);
  private int nonReplica = bench.nonReplicaOf(KEY);
  private List<Integer> replicas = bench.replicasOf(KEY);

  private static StoreBench bench(Versioning versioning, int masking, StoreSettings.Trees trees) {
    StoreSettings.Repair repair =
        new StoreSettings.Repair(
            true,
            0,
            StoreSettings.Hints.DEFAULT,
            trees,
            StoreSettings.Repair.DEFAULT.tombstoneGraceNanos());
    return new StoreBench(
        1,
        5,
        StoreSettings.of(KeyspaceSettings.of("main", versioning))
            .with(repair)
            .with(new StoreSettings.Byzantine(true, masking)));
  }

  private void use(StoreBench other) {
    bench = other;
    nonReplica = other.nonReplicaOf(KEY);
    replicas = other.replicasOf(KEY);
  }

  /** Performs a partial write that reaches only one replica. */
  private void putOn(int replica, String value) {
    ClientResponse response =
        bench.putPartially(nonReplica, KEY, value, Set.of(replica, nonReplica));
    assertThat(response.outcome()).isEqualTo(Outcome.UNKNOWN);
    bench.heal();
  }

  @ParameterizedTest
  @EnumSource(
      value = Versioning.class,
      names = {"LAST_WRITE_WINS", "HLC", "VECTOR_CLOCK"})
  void valueHeldOnlyByAByzantineReplicaIsNotRead(Versioning versioning) {
    use(bench(versioning, 1, StoreSettings.Trees.OFF));
    int faulty = replicas.get(0);
    bench.put(nonReplica, KEY, "old");
    putOn(faulty, "new");
    bench.makeByzantine(faulty, FORGED_VALUES);

    ClientResponse read = bench.get(nonReplica, KEY);

    assertThat(read.values()).containsExactly("old");
    assertThat(bench.store(replicas.get(1)).row(KEY).orElseThrow().values()).containsExactly("old");
    assertThat(bench.count(Accused.class)).isZero();
  }

  @Test
  void withoutMaskingAForgedValueIsReadAndSpread() {
    use(bench(Versioning.HLC, 0, StoreSettings.Trees.OFF));
    int faulty = replicas.get(0);
    bench.put(nonReplica, KEY, "old");
    putOn(faulty, "new");
    bench.makeByzantine(faulty, FORGED_VALUES);

    ClientResponse read = bench.get(nonReplica, KEY);

    assertThat(read.values()).containsExactly("new~db-" + faulty);
    assertThat(bench.store(replicas.get(1)).row(KEY).orElseThrow().values())
        .containsExactly("new~db-" + faulty);
  }

  @Test
  void confirmedWriteIsReadEvenIfAWitnessIsQueriedLast() {
    int behind = replicas.get(1);
    bench.put(nonReplica, KEY, "old");
    bench.isolate(behind);
    bench.put(nonReplica, KEY, "new");
    bench.heal();

    ClientResponse read = bench.get(nonReplica, KEY);

    assertThat(read.values()).containsExactly("new");
    assertThat(bench.store(behind).row(KEY).orElseThrow().values()).containsExactly("new");
  }

  @Test
  void aReadFailsRatherThanHideWhatASilentReplicaMayHaveAcknowledged() {
    bench.put(nonReplica, KEY, "old");
    bench.isolate(replicas.get(1));
    bench.put(nonReplica, KEY, "new");
    bench.isolate(replicas.get(2));

    ClientResponse read = bench.get(nonReplica, KEY);

    assertThat(read.outcome()).isNotEqualTo(Outcome.OK);
    assertThat(read.values()).isEmpty();
  }

  @Test
  void readAtConsistencyOneQueriesAnotherWitness() {
    int faulty = replicas.get(0);
    bench.put(nonReplica, KEY, "v");
    bench.makeByzantine(faulty, FORGED_VALUES);

    ClientResponse read = bench.call(nonReplica, new Operation.Get(KEY, Consistency.ONE), "");

    assertThat(read.values()).containsExactly("v");
  }

  @Test
  void hearsayIsConfirmedWhenTheHintArrives() {
    use(bench(Versioning.HLC, 1, StoreSettings.Trees.DEFAULT));
    int second = replicas.get(1);
    bench.put(nonReplica, KEY, "old");
    putOn(replicas.get(0), "new");
    bench.cut((from, to) -> from == nonReplica && to == second); // delays the hints
    bench.runFor(30 * SimTime.SECOND);
    boolean before = isHearsay(second);

    bench.heal();
    bench.runFor(30 * SimTime.SECOND);

    assertThat(before).isTrue();
    assertThat(isHearsay(second)).isFalse();
    assertThat(bench.get(nonReplica, KEY).values()).containsExactly("new");
  }

  private boolean isHearsay(int node) {
    Row row = bench.store(node).row(KEY).orElseThrow();
    assertThat(row.values()).containsExactly("new");
    return row.claims().get(0).isHearsay();
  }

  @Test
  void quarantineRemovesTheNeedForASecondWitness() {
    bench.order(nonReplica, replicas.get(2), false, true);
    bench.put(nonReplica, KEY, "old");
    putOn(replicas.get(0), "new");

    ClientResponse read = bench.get(nonReplica, KEY);

    assertThat(read.values()).containsExactly("new");
  }

  @Test
  void maskingWithoutDetectionIsRejected() {
    assertThatThrownBy(() -> new StoreSettings.Byzantine(false, 1))
        .isInstanceOf(IllegalArgumentException.class);
  }
}
