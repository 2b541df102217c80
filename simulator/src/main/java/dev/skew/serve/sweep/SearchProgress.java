package dev.skew.serve.sweep;

import org.jspecify.annotations.Nullable;

/**
 * How far a search is.
 *
 * @param order as it was given, as JSON
 * @param asked how many runs there will be
 * @param problem why nothing can be found; null where something can
 * @param result what is known as {@code skew search --format json} has it; null before it begins
 */
record SearchProgress(
    String id,
    int model,
    String order,
    int asked,
    boolean isOver,
    @Nullable String problem,
    @Nullable String result) {}
