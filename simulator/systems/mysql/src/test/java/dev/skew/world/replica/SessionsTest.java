package dev.skew.world.replica;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.world.kv.Consistency;
import dev.skew.world.kv.Operation;
import dev.skew.world.kv.Outcome;
import dev.skew.world.replica.ReplicaStatus.IoState;
import dev.skew.world.replica.ServerOrder.BeginTransaction;
import dev.skew.world.replica.ServerOrder.EndTransaction;
import dev.skew.world.replica.ServerOrder.Kill;
import dev.skew.world.replica.ServerOrder.KillAll;
import dev.skew.world.replica.ServerOrder.Leak;
import dev.skew.world.replica.ServerOrder.LockAccount;
import dev.skew.world.replica.ServerOrder.SetVariable;
import org.junit.jupiter.api.Test;

/** Connections and row locks. The primary starts with one connection, that of its replica. */
class SessionsTest {

  private final ReplicationBench bench = new ReplicationBench(2);

  @Test
  void aPoolReusesItsConnectionUntilTheLifetimeEnds() {
    bench.put(0, "a", "1");
    bench.put(0, "a", "2");
    assertThat(bench.view(0).connections()).isEqualTo(2);

    bench.run(ofSeconds(61));
    assertThat(bench.view(0).connections()).isEqualTo(1);
    assertThat(bench.view(0).cachedThreads()).isEqualTo(1);

    bench.put(0, "a", "3");
    assertThat(count(ServerCounter.CONNECTS)).isEqualTo(3);
    assertThat(count(ServerCounter.THREADS_CREATED)).isEqualTo(2);
    assertThat(count(ServerCounter.ABORTED_CLIENTS)).isZero();
  }

  @Test
  void aLeakRefusesNewConnectionsButNotPooledOnes() {
    bench.put(0, "a", "1");
    exhaustConnections();
    assertThat(bench.put(0, "a", "2").outcome()).isEqualTo(Outcome.OK);

    bench.run(ofSeconds(61));

    assertThat(bench.put(0, "a", "3").error()).isEqualTo("ERROR 1040: Too many connections");
    assertThat(bench.view(0).connections()).isEqualTo(5);
    assertThat(bench.events(ReplicaEvent.ConnectionsExhausted.class)).hasSize(2);
  }

  @Test
  void aLeakEndsOnlyWhenItsAccountIsLockedAndItsConnectionsAreGone() {
    exhaustConnections();
    administer(new KillAll(Account.REPORTS, false));
    bench.run(ofSeconds(1));
    administer(new LockAccount(Account.REPORTS, true));
    bench.run(ofSeconds(1));
    assertThat(bench.view(0).isOutOfConnections()).isTrue();
    assertThat(bench.events(ReplicaEvent.LeakEnded.class)).isEmpty();

    administer(new KillAll(Account.REPORTS, false));
    bench.run(ofSeconds(1));

    assertThat(bench.view(0).connections()).isEqualTo(1);
    assertThat(bench.events(ReplicaEvent.LeakEnded.class)).hasSize(1);
  }

  @Test
  void aShorterWaitTimeoutClosesOnlyConnectionsThatAreOpenedAfterwards() {
    administer(new Leak(SimTime.SECOND));
    bench.run(ofMillis(9_500));
    administer(new SetVariable(ServerVariable.WAIT_TIMEOUT, 2));

    bench.run(ofSeconds(60));

    assertThat(bench.view(0).connections()).isEqualTo(1 + 10 + 2);
    assertThat(count(ServerCounter.ABORTED_CLIENTS)).isEqualTo(58);
  }

  @Test
  void aReplicaKeepsTryingWhileItsSourceHasNoConnectionLeft() {
    bench.order(1, new ReplicaOrder.Stop(ReplicaThread.IO));
    exhaustConnections();
    bench.order(1, new ReplicaOrder.Start(ReplicaThread.IO));
    bench.run(ofSeconds(5));
    assertThat(bench.status(1).ioRunning()).isEqualTo(IoState.CONNECTING);
    assertThat(bench.status(1).lastIoError().code()).isEqualTo(1040);

    administer(new Leak(0));
    bench.run(ofSeconds(5));

    assertThat(bench.status(1).ioRunning()).isEqualTo(IoState.YES);
    assertThat(bench.status(1).lastIoError()).isEqualTo(SqlError.NONE);
  }

  @Test
  void aKilledDumpThreadIsReplaced() {
    long before = bench.view(0).threads().get(0).id();

    administer(new Kill(before, false));
    bench.run(ofSeconds(1));

    assertThat(bench.view(0).threads()).singleElement().extracting("id").isEqualTo(before + 1);
    assertThat(bench.status(1).ioRunning()).isEqualTo(IoState.YES);
  }

  @Test
  void aRestartResetsVariablesAndKeepsAccountLocks() {
    administer(new SetVariable(ServerVariable.WAIT_TIMEOUT, 5));
    administer(new LockAccount(Account.APP, true));

    bench.crash(0);

    assertThat(bench.view(0).variable(ServerVariable.WAIT_TIMEOUT)).isEqualTo(28_800);
    assertThat(bench.put(0, "a", "1").error()).startsWith("ERROR 3118");
  }

  @Test
  void writeToALockedRowFailsWith1205WhileReadsContinue() {
    bench.put(0, "a", "1");
    administer(new BeginTransaction(1));
    long write = write("a", "2");

    bench.run(ofSeconds(49));
    assertThat(bench.hasResponse(write)).isFalse();
    assertThat(bench.get(0, "a").values()).containsExactly("1");
    bench.run(ofSeconds(2));

    assertThat(bench.response(write).error()).startsWith("ERROR 1205");
    assertThat(count(ServerCounter.SLOW_QUERIES)).isEqualTo(1);
    assertThat(count(ServerCounter.LOCK_WAIT_MILLIS)).isEqualTo(50_000);
    assertThat(bench.node(0).rows()).containsEntry("a", "1");
  }

  @Test
  void abandonedWritesKeepTheirConnectionsAndCommitInOrderWhenTheLockIsReleased() {
    administer(new BeginTransaction(1));
    bench.cancel(0, write("a", "1"));
    bench.cancel(0, write("a", "2"));
    assertThat(bench.view(0).connections()).isEqualTo(4);

    administer(new EndTransaction());
    bench.run(ofSeconds(1));

    assertThat(bench.node(1).rows()).containsEntry("a", "2");
    assertThat(bench.view(0).connections()).isEqualTo(1);
    assertThat(count(ServerCounter.ABORTED_CLIENTS)).isEqualTo(2);
  }

  @Test
  void killQueryInterruptsAWaiterButNotTheIdleHolder() {
    administer(new BeginTransaction(1));
    long first = write("a", "1");
    long second = write("b", "1");
    long holder = bench.view(0).lockHolder().orElseThrow().id();

    administer(new Kill(holder, true));
    administer(new Kill(bench.view(0).lockWaits().get(0).thread(), true));
    assertThat(bench.response(first).error()).startsWith("ERROR 1317");
    assertThat(bench.hasResponse(second)).isFalse();

    administer(new Kill(holder, false));
    bench.run(ofSeconds(1));
    assertThat(bench.node(0).rows()).containsOnlyKeys("b");
  }

  @Test
  void killInterruptsAReadThatWaitsForAPosition() {
    long read = bench.submit(0, new Operation.Get("a", Consistency.ONE), "mysql-0:1-9");

    administer(new KillAll(Account.APP, false));

    assertThat(bench.response(read).error()).startsWith("ERROR 1317");
    assertThat(bench.view(0).connections()).isEqualTo(1);
  }

  @Test
  void waitTimeoutRollsBackAnIdleTransaction() {
    administer(new SetVariable(ServerVariable.WAIT_TIMEOUT, 5));
    administer(new BeginTransaction(1));
    long write = write("a", "1");

    bench.run(ofSeconds(6));

    assertThat(bench.response(write).outcome()).isEqualTo(Outcome.OK);
  }

  @Test
  void aWriteThatWaitedThroughASwitchoverIsRefused() {
    administer(new BeginTransaction(1));
    long write = write("a", "1");
    bench.order(1, new ReplicaOrder.Promote(false));
    bench.run(ofSeconds(1));

    administer(new EndTransaction());

    assertThat(bench.response(write).error()).startsWith("ERROR 1290");
  }

  @Test
  void aBlockedApplierLagsAndStopsAfterTenRetries() {
    bench.administer(1, new BeginTransaction(1));
    bench.put(0, "a", "1");

    bench.run(ofSeconds(549));
    assertThat(bench.status(1).secondsBehindSource()).isEqualTo(549);
    bench.run(ofSeconds(2));
    assertThat(bench.status(1).lastSqlError().code()).isEqualTo(1205);

    bench.order(1, new ReplicaOrder.Start(ReplicaThread.SQL));
    bench.run(ofSeconds(1));
    bench.administer(1, new EndTransaction());
    bench.run(ofSeconds(1));
    assertThat(bench.node(1).rows()).containsEntry("a", "1");
  }

  @Test
  void stoppingABlockedApplierEndsItsWait() {
    bench.administer(1, new BeginTransaction(1));
    bench.put(0, "a", "1");
    bench.run(ofSeconds(1));

    bench.order(1, new ReplicaOrder.Stop(ReplicaThread.SQL));

    assertThat(bench.view(1).lockWaits()).isEmpty();
    assertThat(bench.status(1).lastSqlError()).isEqualTo(SqlError.NONE);
  }

  private void exhaustConnections() {
    administer(new SetVariable(ServerVariable.MAX_CONNECTIONS, 5));
    administer(new Leak(SimTime.SECOND / 10));
    bench.run(ofSeconds(1));
  }

  private long write(String key, String value) {
    return bench.submit(0, new Operation.Put(key, value), "");
  }

  private void administer(ServerOrder order) {
    bench.administer(0, order);
  }

  private long count(ServerCounter counter) {
    return bench.view(0).count(counter);
  }
}
