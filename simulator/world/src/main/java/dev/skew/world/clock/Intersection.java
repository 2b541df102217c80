package dev.skew.world.clock;

import java.util.List;
import java.util.function.ToDoubleFunction;

/** Marzullo's algorithm: finds the sources whose error intervals have a point in common. */
final class Intersection {

  private Intersection() {}

  /** The largest group that agrees, or none if that is not more than half of the sources. */
  static <S> List<S> majority(
      List<S> sources, ToDoubleFunction<S> offset, ToDoubleFunction<S> error) {
    ToDoubleFunction<S> low = source -> offset.applyAsDouble(source) - error.applyAsDouble(source);
    ToDoubleFunction<S> high = source -> offset.applyAsDouble(source) + error.applyAsDouble(source);
    List<S> largest = List.of();
    for (S source : sources) {
      double point = low.applyAsDouble(source);
      List<S> group =
          sources.stream()
              .filter(each -> low.applyAsDouble(each) <= point && point <= high.applyAsDouble(each))
              .toList();
      if (group.size() > largest.size()) {
        largest = group;
      }
    }
    return largest.size() * 2 > sources.size() ? largest : List.of();
  }
}
