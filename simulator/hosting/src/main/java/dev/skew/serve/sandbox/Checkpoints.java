package dev.skew.serve.sandbox;

import dev.skew.rehearse.simulation.Checkpoint;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Limits the number of checkpoints that a sandbox stores. */
final class Checkpoints {

  static final int LIMIT = 512;

  private Checkpoints() {}

  /** Drops every other checkpoint until the rest fit. The first and the last always remain. */
  static List<Checkpoint> downsample(List<Checkpoint> all) {
    if (all.size() <= LIMIT) {
      return List.copyOf(all);
    }
    return downsample(
        IntStream.range(0, all.size())
            .filter(i -> i % 2 == 0 || i == all.size() - 1)
            .mapToObj(all::get)
            .toList());
  }

  /** Appends a checkpoint that is later than all others; ignores any other. */
  static List<Checkpoint> with(List<Checkpoint> all, @Nullable Checkpoint next) {
    if (next == null || (!all.isEmpty() && all.get(all.size() - 1).atNanos() >= next.atNanos())) {
      return all;
    }
    List<Checkpoint> longer = new ArrayList<>(all);
    longer.add(next);
    return downsample(longer);
  }

  /** The checkpoints that a command at this time leaves valid. */
  static List<Checkpoint> until(List<Checkpoint> all, long nanos) {
    return all.stream().filter(each -> each.atNanos() <= nanos).toList();
  }
}
