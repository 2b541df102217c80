package dev.skew.system.kubernetes.fault;

import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * What a mistake does to a cluster.
 *
 * @param cause the entry in the rollout history; empty if it changes no template
 * @param sideEffect runs with the change, and returns what ends it
 * @param isHarmless whether the change, while still in place, has been made to work
 */
record Damage(
    Change change, String cause, Supplier<Runnable> sideEffect, BooleanSupplier isHarmless) {
  static Damage of(Change change, String cause) {
    return new Damage(change, cause, () -> () -> {}, () -> false);
  }

  /** Adds an action that needs no undoing. */
  Damage and(Runnable action) {
    return lasting(
        () -> {
          action.run();
          return () -> {};
        });
  }

  Damage lasting(Supplier<Runnable> effect) {
    return new Damage(change, cause, effect, isHarmless);
  }

  Damage harmlessWhen(BooleanSupplier condition) {
    return new Damage(change, cause, sideEffect, condition);
  }
}
