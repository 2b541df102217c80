package dev.skew.house;

import static com.tngtech.archunit.base.DescribedPredicate.describe;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import java.util.List;

/** The calls that would make a run nondeterministic. */
final class BannedCalls {

  static final DescribedPredicate<JavaAccess<?>> WALL_CLOCK =
      callTo(
          "the wall clock",
          target ->
              isMember(target, System.class, "currentTimeMillis", "nanoTime")
                  || (target.getOwner().getPackageName().equals("java.time")
                      && (target.getName().equals("now")
                          || target.getName().startsWith("system"))));

  static final DescribedPredicate<JavaAccess<?>> UNSEEDED_RANDOMNESS =
      callTo(
          "unseeded randomness",
          target ->
              isMember(target, Math.class, "random")
                  || isMember(target, java.util.UUID.class, "randomUUID")
                  || isMember(target, java.util.Collections.class, "shuffle")
                  || isMember(target, System.class, "identityHashCode")
                  || target.getOwner().isAssignableTo(java.util.Random.class)
                  || target.getOwner().getName().startsWith("java.util.SplittableRandom"));

  /**
   * The {@link Math} functions whose results may differ between JVMs, unlike those of StrictMath.
   */
  static final DescribedPredicate<JavaAccess<?>> NON_STRICT_MATH =
      callTo(
          "arithmetic that may differ between JVMs (use StrictMath)",
          target ->
              isMember(
                  target,
                  Math.class,
                  "exp",
                  "expm1",
                  "log",
                  "log10",
                  "log1p",
                  "pow",
                  "sin",
                  "cos",
                  "tan",
                  "asin",
                  "acos",
                  "atan",
                  "atan2",
                  "sinh",
                  "cosh",
                  "tanh",
                  "cbrt",
                  "hypot"));

  static final DescribedPredicate<JavaAccess<?>> ASK =
      callTo(
          "ask, which completes on another pool (use messages and timers)",
          target ->
              target.getName().startsWith("ask")
                  && target.getOwner().getPackageName().startsWith("org.apache.pekko"));

  private BannedCalls() {}

  static boolean isMember(AccessTarget target, Class<?> owner, String... names) {
    return target.getOwner().isEquivalentTo(owner) && List.of(names).contains(target.getName());
  }

  static DescribedPredicate<JavaAccess<?>> callTo(
      String description, java.util.function.Predicate<AccessTarget> predicate) {
    return describe(description, access -> predicate.test(access.getTarget()));
  }
}
