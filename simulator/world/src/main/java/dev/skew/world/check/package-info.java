/**
 * Invariant checkers, which observe the whole cluster and are invisible to it.
 *
 * <p>A {@link dev.skew.world.check.CheckSuite} observes the clients' {@link
 * dev.skew.world.workload.History} and inspects replicas through {@link
 * dev.skew.world.check.ConsensusView} and {@link dev.skew.world.check.StoreView}. It passes each
 * {@link dev.skew.world.check.Violation} to a {@link dev.skew.world.check.ViolationListener}, and
 * produces one {@link dev.skew.world.check.CheckReport} per {@link dev.skew.world.check.CheckKind}
 * enabled in its {@link dev.skew.world.check.CheckOptions}. A {@link
 * dev.skew.world.check.WriteLedger} decides what becomes of each acknowledged write.
 *
 * <p><b>Linearizability</b> is checked for each key while the run goes on. {@code KeyLinearizer}
 * keeps the set of configurations, each a possible value of the key with the open writes that have
 * taken effect, that explain the responses so far. A response extends or removes configurations,
 * and is a violation if none remains. For example, while a write of 2 over 1 is open, a read may
 * return either value; once a read has returned 2, a read that begins later must not return 1. The
 * problem is NP-complete, so a key that exceeds its budget is reported as undecided.
 *
 * <p><b>Lost writes</b> cannot be found from the final values, because a later write hides a loss.
 * The ledger instead compares the copies of a key with its acknowledged writes at each moment at
 * which copies can go back in time, such as a promotion or an erased disk. A write is lost if every
 * copy that counts is older than it. The ledger reads the servers directly, so it also finds a loss
 * that no client has read.
 *
 * <p>Imports kernel, topology, kv and workload. No other world package may import it.
 */
@NullMarked
package dev.skew.world.check;

import org.jspecify.annotations.NullMarked;
