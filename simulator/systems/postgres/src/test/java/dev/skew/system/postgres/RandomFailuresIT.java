package dev.skew.system.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.system.postgres.patroni.ClusterState;
import dev.skew.testkit.Soak;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The cluster recovers from any sequence of faults, and strict mode loses no commit. */
class RandomFailuresIT {

  private static final List<String> FAULTS =
      List.of(
          "node crash --duration 40s --nodes postgres-%d",
          "node crash --kind kill --duration 3s --nodes postgres-%d",
          "node restart --nodes postgres-%d",
          "node disk --fault stall --duration 20s --nodes postgres-%d",
          "node disk --fault full --duration 15s --nodes postgres-%d",
          "node crash --duration 25s --nodes majority --role etcd",
          "network partition --duration 45s --nodes postgres-%d",
          "network partition --duration 45s --nodes etcd-%d",
          "network partition --duration 20s --nodes postgres-%d --peers role:postgres",
          "network loss --probability 30%% --duration 15s --nodes postgres-%d",
          "postgres kill-postmaster --nodes postgres-%d",
          "postgres connection-leak --rate 20/s --duration 8s --nodes postgres-%d",
          "postgres idle-transaction --rows 50%% --duration 8s --nodes postgres-%d",
          "postgres lock-queue --duration 6s",
          "postgres migration --takes 4s",
          "postgres slow-query --duration 40s --nodes postgres-%d",
          "postgres bulk-load --wal 1MiB --duration 5s",
          "postgres deadlocks --rate 2/s --duration 5s",
          "postgres prepared-transaction --duration 5s",
          "postgres bad-plan --duration 5s",
          "postgres vacuum --full",
          "postgres checkpoint --nodes postgres-%d",
          "patroni switchover",
          "patroni restart --nodes postgres-%d");

  /** These can lose commits in any mode. */
  private static final List<String> UNSAFE =
      List.of(
          "postgres freeze-patroni --duration 45s --nodes postgres-%d",
          "node pause --duration 45s --nodes postgres-%d",
          "postgres promote --nodes postgres-%d",
          "patroni reinit --nodes postgres-%d",
          "patroni failover --candidate postgres-%d");

  static IntStream seeds() {
    return IntStream.rangeClosed(1, Integer.getInteger("skew.seeds", Soak.ENABLED ? 200 : 4));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void onePrimaryServesOnceAllFaultsHaveEnded(int seed) {
    Random random = new Random(seed * 7919L);
    boolean isStrict = seed % 2 == 0;
    List<String> faults =
        isStrict ? FAULTS : Stream.concat(FAULTS.stream(), UNSAFE.stream()).toList();
    String section =
        "patroni: { synchronousMode: %s, failsafeMode: %s, maximumLagOnFailover: 1GiB }, pgbouncer: { enabled: %s }"
            .formatted(isStrict ? "strict" : "off", random.nextBoolean(), random.nextBoolean());
    try (PostgresRun run = PostgresRun.withPatroni(section)) {
      List<String> played = new ArrayList<>();
      for (int i = 0; i < 14; i++) {
        played.add(faults.get(random.nextInt(faults.size())).formatted(random.nextInt(3)));
        run.chaos(played.get(i)).advance(random.nextInt(14));
      }
      run.advance(200);
      aheadButNotFailsafe(run.keys())
          .ifPresent(name -> run.chaos("patroni failover --candidate " + name).advance(200));

      String story =
          section + "\n" + String.join("\n", played) + "\n" + String.join("\n", run.events());
      assertThat(run.problems()).as(story).isEmpty();
      assertThat(run.resultsWithin(5)).as(story).containsExactly("read ok", "write ok");
      assertThat(run.server(run.primaries().get(0)).locks().waiting()).as(story).isZero();
      assertThat(isStrict ? run.lostCommits() : 0).as(story).isZero();
    }
  }

  /** Patroni needs an operator if the member with the most WAL may not take part in the race. */
  private static Optional<String> aheadButNotFailsafe(ClusterState keys) {
    return keys.members().stream()
        .max(Comparator.comparingLong(ClusterState.Member::lsn))
        .map(ClusterState.Member::name)
        .filter(any -> keys.leader().isEmpty() && !keys.failsafeMembers().isEmpty())
        .filter(name -> !keys.failsafeMembers().contains(name));
  }
}
