package dev.skew.world.fault.nemesis;

import dev.skew.kernel.Seed;
import dev.skew.world.fault.Quantities;
import dev.skew.world.fault.TimelineEntry;
import dev.skew.world.fault.grammar.FaultGrammar;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A timeline entry resolved for one seed.
 *
 * @param name names its random stream and trace events; unique within its timeline
 * @param stream the source of all its randomness
 * @param startNanos its first start time, drawn from its window
 */
public record PlannedEntry(TimelineEntry entry, String name, Seed stream, long startNanos) {

  /** The entries that run with a seed, in the order of the timeline. */
  public static List<PlannedEntry> of(List<TimelineEntry> timeline, Seed seed) {
    Map<String, Integer> nameCounts = new HashMap<>();
    List<PlannedEntry> planned = new ArrayList<>();
    String cause = cause(timeline, seed).orElse("");
    for (TimelineEntry entry : timeline) {
      String name = nameOf(entry);
      int ordinal = nameCounts.merge(name, 1, Integer::sum);
      if (entry.cause().isEmpty() || entry.cause().equals(cause)) {
        planned.add(planned(entry, ordinal == 1 ? name : name + " #" + ordinal, seed));
      }
    }
    return planned;
  }

  /** The alternative causes of a timeline, in the order of their first entries. */
  public static List<String> causes(List<TimelineEntry> timeline) {
    return timeline.stream()
        .map(TimelineEntry::cause)
        .filter(each -> !each.isEmpty())
        .distinct()
        .toList();
  }

  /**
   * The cause that a seed selects; empty if the timeline has no alternatives.
   *
   * <p>Each block of n seeds is a random rotation of the n causes, so any 2n - 1 consecutive seeds
   * cover them all. Independent draws would let a short sweep miss one.
   */
  public static Optional<String> cause(List<TimelineEntry> timeline, Seed seed) {
    List<String> causes = causes(timeline);
    int count = causes.size();
    if (count == 0) {
      return Optional.empty();
    }
    Seed block = new Seed(Math.floorDiv(seed.value(), count)).fork("timeline", "cause");
    int position = Math.floorMod(seed.value(), count) + block.random().nextInt(count);
    return Optional.of(causes.get(position % count));
  }

  /** An unnamed entry is named after its time and commands. */
  private static String nameOf(TimelineEntry entry) {
    if (!entry.id().isEmpty()) {
      return entry.id();
    }
    TimelineEntry.Window window = entry.window();
    String at = Quantities.duration(window.from());
    String when =
        window.from().equals(window.to()) ? at : at + ".." + Quantities.duration(window.to());
    // The name seeds the entry's random stream, so the cause must not change the time or the nodes.
    return when + " " + FaultGrammar.render(entry.script().withoutCauses());
  }

  private static PlannedEntry planned(TimelineEntry entry, String name, Seed seed) {
    Seed stream = seed.fork("timeline", name);
    long from = entry.window().from().toNanos();
    long width = entry.window().to().toNanos() - from;
    long start = width == 0 ? from : from + stream.fork("window", "").random().nextLong(width + 1);
    return new PlannedEntry(entry, name, stream, start);
  }

  /** Its first start at or after a time; empty if there is none. */
  public OptionalLong nextNanos(long fromNanos) {
    if (startNanos >= fromNanos) {
      return OptionalLong.of(startNanos);
    }
    TimelineEntry.Repeat repeat = entry.repeat();
    if (repeat == null) {
      return OptionalLong.empty();
    }
    long everyNanos = repeat.every().toNanos();
    long missed = (fromNanos - startNanos + everyNanos - 1) / everyNanos;
    long next = startNanos + missed * everyNanos;
    return next <= repeat.until().toNanos() ? OptionalLong.of(next) : OptionalLong.empty();
  }
}
