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
 * <p>Imports kernel, topology, kv and workload. No other world package may import it.
 */
@NullMarked
package dev.skew.world.check;

import org.jspecify.annotations.NullMarked;
