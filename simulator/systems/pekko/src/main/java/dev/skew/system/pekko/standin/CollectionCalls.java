package dev.skew.system.pekko.standin;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.BaseStream;
import java.util.stream.Collector;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Gives collections an order that does not change with each start of the JVM. */
public final class CollectionCalls {

  private CollectionCalls() {}

  /** Applied to the result of {@code Set.of} and {@code Set.copyOf}, whose order is random. */
  public static <E> Set<E> ordered(Set<E> set) {
    if (set.size() < 2) {
      return set;
    }
    return Collections.unmodifiableSet(new LinkedHashSet<>(inFixedOrder(set)));
  }

  /** Applied to the result of {@code Map.of} and its like. */
  public static <K, V> Map<K, V> ordered(Map<K, V> map) {
    if (map.size() < 2) {
      return map;
    }
    Map<K, V> ordered = new LinkedHashMap<>();
    inFixedOrder(map.keySet()).forEach(key -> ordered.put(key, map.get(key)));
    return Collections.unmodifiableMap(ordered);
  }

  private static <E> List<E> inFixedOrder(Collection<E> elements) {
    return elements.stream()
        .sorted(Comparator.<E>comparingInt(HashCalls::of).thenComparing(String::valueOf))
        .toList();
  }

  @Replaces(Collectors.class)
  public static <T> Collector<T, ?, Set<T>> toSet() {
    return Collectors.toCollection(LinkedHashSet::new);
  }

  @Replaces(Collectors.class)
  public static <T> Collector<T, ?, Set<T>> toUnmodifiableSet() {
    return Collectors.collectingAndThen(CollectionCalls.<T>toSet(), Collections::unmodifiableSet);
  }

  @Replaces(Collectors.class)
  public static <T, K, V> Collector<T, ?, Map<K, V>> toMap(
      Function<? super T, ? extends K> key, Function<? super T, ? extends V> value) {
    return toMap(
        key,
        value,
        (one, other) -> {
          throw new IllegalStateException("Duplicate key for values " + one + " and " + other);
        });
  }

  @Replaces(Collectors.class)
  public static <T, K, V> Collector<T, ?, Map<K, V>> toMap(
      Function<? super T, ? extends K> key,
      Function<? super T, ? extends V> value,
      BinaryOperator<V> merge) {
    return Collectors.toMap(key, value, merge, LinkedHashMap::new);
  }

  @Replaces(Collectors.class)
  public static <T, K, V> Collector<T, ?, Map<K, V>> toUnmodifiableMap(
      Function<? super T, ? extends K> key, Function<? super T, ? extends V> value) {
    return Collectors.collectingAndThen(
        CollectionCalls.<T, K, V>toMap(key, value), Collections::unmodifiableMap);
  }

  @Replaces(Collectors.class)
  public static <T, K> Collector<T, ?, Map<K, List<T>>> groupingBy(
      Function<? super T, ? extends K> key) {
    return groupingBy(key, Collectors.toList());
  }

  @Replaces(Collectors.class)
  public static <T, K, A, D> Collector<T, ?, Map<K, D>> groupingBy(
      Function<? super T, ? extends K> key, Collector<? super T, A, D> downstream) {
    return Collectors.groupingBy(key, LinkedHashMap::new, downstream);
  }

  @Replaces({Collection.class, List.class, Set.class})
  public static <E> Stream<E> parallelStream(Collection<E> elements) {
    return elements.stream();
  }

  @Replaces({BaseStream.class, Stream.class})
  public static BaseStream<?, ?> parallel(BaseStream<?, ?> stream) {
    return stream;
  }
}
