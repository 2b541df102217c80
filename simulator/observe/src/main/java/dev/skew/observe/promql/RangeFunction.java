package dev.skew.observe.promql;

/** A function of the samples in a non-empty window. */
@FunctionalInterface
interface RangeFunction {

  /** Returns the result, or {@link Column#ABSENT}. */
  double of(Window window);
}
