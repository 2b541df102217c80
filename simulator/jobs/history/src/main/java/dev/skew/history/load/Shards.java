package dev.skew.history.load;

import com.google.re2j.Pattern;
import dev.skew.monitoring.api.PrometheusClient;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.time.ClosedRange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Divides the series of a selector among several selectors, to fit a server's limits.
 *
 * <p>A shard is split by a matcher and its negation. Each series is therefore in exactly one shard,
 * even if it lacks the label or the server does not list its value.
 */
final class Shards {
  private static final int MAX_SHARDS = 256;

  /** Bounds the length of a matcher. */
  private static final int MAX_LISTED_VALUES = 1_000;

  /** Bounds the requests for one split. */
  private static final int MAX_LABELS = 20;

  /** These usually divide the series evenly, so they are tried first. */
  private static final List<String> TARGET_LABELS = List.of("instance", "pod", "namespace", "job");

  private final PrometheusClient client;
  private final String selector;
  private final List<List<LabelMatcher>> shards = new ArrayList<>(List.of(List.of()));

  Shards(PrometheusClient client, String selector) {
    this.client = client;
    this.selector = selector;
  }

  int count() {
    return shards.size();
  }

  String selector(int index) {
    List<LabelMatcher> added = shards.get(index);
    if (added.isEmpty()) {
      return selector;
    }
    String start =
        selector.endsWith("}")
            ? selector.substring(0, selector.length() - 1) + ","
            : selector + "{";
    return added.stream().map(LabelMatcher::toString).collect(Collectors.joining(",", start, "}"));
  }

  /** Replaces a shard with two, and returns whether a label allows that. */
  boolean split(int index, ClosedRange range) {
    if (count() == MAX_SHARDS) {
      return false;
    }
    for (String label : labels(index, range)) {
      List<String> values = values(index, label, range);
      if (values.size() > 1) {
        String half =
            values.stream()
                .limit(Math.min(values.size() / 2, MAX_LISTED_VALUES))
                .map(Pattern::quote)
                .collect(Collectors.joining("|"));
        List<LabelMatcher> whole = shards.get(index);
        shards.set(index, with(whole, LabelMatcher.of(LabelMatcher.Kind.MATCH, label, half)));
        shards.add(
            index + 1, with(whole, LabelMatcher.of(LabelMatcher.Kind.NO_MATCH, label, half)));
        return true;
      }
    }
    return false;
  }

  /**
   * The labels by which to split. It omits those that would need quotes, and the name, which a
   * selector must not give twice.
   */
  private List<String> labels(int index, ClosedRange range) {
    return client.labelNames(selector(index), range).stream()
        .filter(label -> label.matches("[a-zA-Z]\\w*"))
        .sorted(Comparator.comparing(label -> !TARGET_LABELS.contains(label)))
        .limit(MAX_LABELS)
        .toList();
  }

  /** The server may also list the values of other shards. */
  private List<String> values(int index, String label, ClosedRange range) {
    List<LabelMatcher> own =
        shards.get(index).stream().filter(each -> each.name().equals(label)).toList();
    return client.labelValues(label, selector(index), range).stream()
        .filter(value -> own.stream().allMatch(each -> each.matches(value)))
        .toList();
  }

  private static List<LabelMatcher> with(List<LabelMatcher> matchers, LabelMatcher added) {
    return Stream.concat(matchers.stream(), Stream.of(added)).toList();
  }
}
