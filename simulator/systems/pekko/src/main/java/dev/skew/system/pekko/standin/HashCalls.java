package dev.skew.system.pekko.standin;

import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Replaces identity hashes, which differ between runs and decide the order of hash tables. All
 * objects of a class get the same hash, so a table keeps them in the order of their insertion.
 */
public final class HashCalls {

  /** Whether the objects of a class have an identity hash; unknown until one has been seen. */
  private static final class Hashing {
    final int ofClass;
    volatile @Nullable Boolean isByIdentity;

    Hashing(Class<?> type) {
      // The name of a lambda's class contains its address.
      this.ofClass = type.isHidden() ? 1 : type.getName().hashCode();
    }
  }

  private static final ClassValue<Hashing> BY_CLASS =
      new ClassValue<>() {
        @Override
        protected Hashing computeValue(Class<?> type) {
          return new Hashing(type);
        }
      };

  private HashCalls() {}

  /** In place of {@code value.hashCode()}. */
  public static int of(Object value) {
    int hash = value.hashCode();
    if (value instanceof String) {
      return hash;
    }
    Hashing hashing = BY_CLASS.get(value.getClass());
    Boolean isByIdentity = hashing.isByIdentity;
    if (isByIdentity == null) {
      isByIdentity = hash == System.identityHashCode(value);
      hashing.isByIdentity = isByIdentity;
    }
    return isByIdentity ? identityHashCode(value) : hash;
  }

  @Replaces(System.class)
  public static int identityHashCode(@Nullable Object value) {
    if (value instanceof Class<?> type) {
      return BY_CLASS.get(type).ofClass;
    }
    if (value instanceof Enum<?> constant) {
      return constant.name().hashCode();
    }
    return value == null ? 0 : BY_CLASS.get(value.getClass()).ofClass;
  }

  @Replaces(value = Objects.class, name = "hashCode")
  public static int ofNullable(@Nullable Object value) {
    return value == null ? 0 : of(value);
  }

  @Replaces(Objects.class)
  public static int hash(@Nullable Object @Nullable [] values) {
    return ofArray(values);
  }

  @Replaces(value = Arrays.class, name = "hashCode")
  public static int ofArray(@Nullable Object @Nullable [] values) {
    if (values == null) {
      return 0;
    }
    int hash = 1;
    for (Object value : values) {
      hash = 31 * hash + ofNullable(value);
    }
    return hash;
  }
}
