package dev.skew.world.replica;

import static dev.skew.world.replica.ServerVariable.MAX_CONNECTIONS;
import static dev.skew.world.replica.ServerVariable.READ_ONLY;
import static dev.skew.world.replica.ServerVariable.SUPER_READ_ONLY;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.world.kv.Operation;
import dev.skew.world.replica.ReplicaStatus.IoState;
import dev.skew.world.replica.ServerOrder.ChangeChannel;
import dev.skew.world.replica.ServerOrder.Scope;
import dev.skew.world.replica.ServerOrder.SetVariable;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests persisted settings and channel options against the behavior of MySQL 8.0.33. */
class ConfigurationTest {

  private final ReplicationBench bench = ReplicationBench.unmanaged(3, false);

  @ParameterizedTest
  @CsvSource({"GLOBAL, 9, 151", "PERSIST, 9, 9", "PERSIST_ONLY, 151, 9"})
  void scopeDeterminesWhenAValueApplies(Scope scope, int before, int after) {
    bench.administer(0, new SetVariable(MAX_CONNECTIONS, 9, scope));
    assertThat(bench.view(0).variable(MAX_CONNECTIONS)).isEqualTo(before);

    bench.crash(0);
    assertThat(bench.view(0).variable(MAX_CONNECTIONS)).isEqualTo(after);

    bench.administer(0, new ServerOrder.ResetPersist(List.of(MAX_CONNECTIONS)));
    bench.crash(0);
    assertThat(bench.view(0).variable(MAX_CONNECTIONS)).isEqualTo(151);
  }

  @ParameterizedTest
  @CsvSource({"GLOBAL, false", "PERSIST, true"})
  void aFenceAndAPromotionLastOnlyIfTheyArePersisted(Scope scope, boolean lasts) {
    bench.administer(0, new SetVariable(SUPER_READ_ONLY, 1, scope));
    bench.administer(1, new SetVariable(READ_ONLY, 0, scope));
    assertThat(bench.node(0).isReadOnly()).isTrue();
    assertThat(bench.node(1).isReadOnly()).isFalse();

    bench.crash(0);
    bench.crash(1);

    assertThat(bench.node(0).isReadOnly()).isEqualTo(lasts);
    assertThat(bench.node(1).isReadOnly()).isEqualTo(!lasts);
  }

  @Test
  void persistedVariablesApplyInTheOrderInWhichTheyWereSet() {
    bench.administer(0, new SetVariable(SUPER_READ_ONLY, 1, Scope.PERSIST_ONLY));
    bench.administer(0, new SetVariable(READ_ONLY, 0, Scope.PERSIST_ONLY));
    bench.crash(0);
    assertThat(bench.node(0).isReadOnly()).isFalse();

    bench.administer(0, new SetVariable(SUPER_READ_ONLY, 1, Scope.PERSIST_ONLY));
    bench.crash(0);
    assertThat(bench.view(0).isSuperReadOnly()).isTrue();
  }

  @Test
  void aSwitchoverPersistsTheRolesAndSetsUpTheChannel() {
    bench.order(1, new ReplicaOrder.Promote(false));
    bench.run(ofSeconds(1));
    bench.crash(1);
    bench.crash(0);
    bench.run(ofSeconds(1));

    assertThat(bench.node(1).isReadOnly()).isFalse();
    assertThat(bench.node(0).isReadOnly()).isTrue();
    assertThat(bench.status(0).ioRunning()).isEqualTo(IoState.YES);
  }

  @Test
  void aFormerPrimaryAndACloneOfThePrimaryHaveNoUser() {
    bench.administer(2, new ServerOrder.CloneFrom(bench.id(0), null, 1));
    bench.run(ofSeconds(1));
    bench.crash(2);

    for (int server : List.of(0, 2)) {
      bench.administer(server, new ServerOrder.ChangeSource(bench.id(1)));
      start(server);
      assertThat(bench.status(server).lastIoError().code()).isEqualTo(13117);
      assertThat(bench.status(server).secondsBehindSource()).isZero();
    }
  }

  /** Unlike mysql-0, mysql-1 has had no login yet. */
  @ParameterizedTest
  @CsvSource({
    "1, repl, true, true, 0",
    "1, repl, true, false, 2061",
    "0, repl, true, false, 0",
    "0, repl, false, true, 1045",
    "0, app, true, true, 1045"
  })
  void aLoginNeedsTheUserItsPasswordAndAtFirstThePublicKey(
      int source, String user, boolean hasPassword, boolean getsKey, int code) {
    repoint(
        source, new SourceChannel(user, hasPassword, true, getsKey, false, SimTime.MINUTE), null);

    assertThat(bench.status(2).lastIoError().code()).isEqualTo(code);
    assertThat(bench.status(2).ioRunning()).isEqualTo(code == 0 ? IoState.YES : IoState.CONNECTING);
  }

  @Test
  void withoutAutoPositionPurgedTransactionsAreMissedSilently() {
    bench.put(0, "a", "1");
    bench.run(ofSeconds(1));
    bench.order(2, new ReplicaOrder.Stop(ReplicaThread.IO));
    bench.put(0, "b", "1");
    bench.run(ofSeconds(1));
    bench.administer(1, new ServerOrder.FlushLogs());
    bench.administer(1, new ServerOrder.PurgeLogs(Integer.MAX_VALUE, 0));
    bench.put(0, "c", "1");

    repoint(1, byPosition(), null);
    assertThat(bench.node(2).executed().text()).isEqualTo("mysql-0:1:3");

    bench.put(0, "b", "2");
    bench.run(ofSeconds(1));
    assertThat(bench.status(2).lastSqlError().code()).isEqualTo(1032);
  }

  @ParameterizedTest
  @CsvSource({
    "1, 4, ''",
    "2, 4, Could not find first",
    "1, 9999, > file size",
    "1, 200, 'Increase max_allowed_packet on source; the first event ''binlog.000001'' at 200, the last event read from ''./binlog.000001'' at 126, the last byte read from ''./binlog.000001'' at 219.'"
  })
  void aPositionMustExistInTheSourcesLog(int file, long offset, String error) {
    bench.put(0, "a", "1");

    repoint(0, byPosition(), new LogPosition(file, offset));

    assertThat(bench.status(2).lastIoError().text()).contains(error);
    assertThat(bench.status(2).ioRunning()).isEqualTo(error.isEmpty() ? IoState.YES : IoState.NO);
  }

  /** The source is silent for 10 s, each attempt lasts for 10 s, and the pause is 2 s. */
  @Test
  void attemptsToReachASilentSourceTimeOutAndAreCounted() {
    bench.isolate(0);
    bench.run(ofSeconds(15));
    assertThat(bench.view(1).progress().receiver()).isEqualTo(ServerThread.State.RECONNECTING);
    assertThat(bench.view(1).progress().ioError().code()).isZero();

    bench.run(ofSeconds(18));

    assertThat(bench.status(1).lastIoError().text())
        .startsWith("Error reconnecting to source 'repl@mysql-0:3306'. This was attempt 2/86400")
        .endsWith("(110)");
  }

  @Test
  void aClientThatLeavesBeforeTheHandshakeSendsNoStatement() {
    bench.cancel(0, bench.submit(0, new Operation.Put("a", "1"), ""));
    bench.run(ofMillis(10));

    assertThat(bench.node(0).rows()).isEmpty();
    assertThat(bench.view(0).count(ServerCounter.CONNECTS_ABORTED)).isOne();
  }

  private static SourceChannel byPosition() {
    return new SourceChannel("repl", true, false, true, false, SimTime.MINUTE);
  }

  private void repoint(int source, SourceChannel channel, @Nullable LogPosition position) {
    bench.administer(2, new ServerOrder.ResetReplica(true));
    bench.administer(2, new ChangeChannel(bench.id(source), channel, position));
    start(2);
  }

  private void start(int server) {
    bench.order(server, new ReplicaOrder.Start(ReplicaThread.IO));
    bench.order(server, new ReplicaOrder.Start(ReplicaThread.SQL));
    bench.run(ofSeconds(1));
  }
}
