package dev.skew.kernel;

import java.util.List;
import java.util.stream.IntStream;

/** Divides a list into consecutive parts. */
public final class Batches {

  private Batches() {}

  /** Keeps the order; only the last batch can be smaller than the size. */
  public static <T> List<List<T>> of(List<T> items, int size) {
    Checks.check(size > 0, "a batch cannot have %d items", size);
    return IntStream.iterate(0, from -> from < items.size(), from -> from + size)
        .mapToObj(from -> items.subList(from, Math.min(from + size, items.size())))
        .toList();
  }
}
