package dev.skew.rehearse.silence;

import dev.skew.observe.pager.Silence;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.Quantities;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** An operator action on the silences of a run. It changes notifications, but not the cluster. */
public sealed interface SilenceAction extends Fault {

  /** The silence that it changes; empty for a new one whose ID the run chooses. */
  String id();

  @Override
  default boolean isRemedy() {
    return true;
  }

  @Override
  default boolean isTelemetryOnly() {
    return true;
  }

  /**
   * Creates a silence, or replaces the one with its ID.
   *
   * @param delay the time until it starts
   * @param length the time from its start to its end
   */
  record Add(
      String id,
      List<LabelMatcher> matchers,
      Duration delay,
      Duration length,
      String author,
      String comment,
      Map<String, String> annotations)
      implements SilenceAction {

    public Add {
      matchers = List.copyOf(matchers);
      annotations = Collections.unmodifiableMap(new TreeMap<>(annotations));
      if (matchers.stream().allMatch(each -> each.matches(Labels.EMPTY))) {
        throw new IllegalArgumentException(
            "at least one matcher must not match the empty string; to silence all alerts, use"
                + " alertname=~\".+\"");
      }
      if (length.isZero()) {
        throw new IllegalArgumentException("a silence must last longer than 0s");
      }
    }

    public Add withId(String other) {
      return new Add(other, matchers, delay, length, author, comment, annotations);
    }

    public Add withAuthor(String other) {
      return new Add(id, matchers, delay, length, other, comment, annotations);
    }

    /** Leaves out the comment, which can have any length and several lines. */
    @Override
    public String summary() {
      return "silence {%s} for %s%s"
          .formatted(
              Silence.formatMatchers(matchers),
              Quantities.duration(length),
              delay.isZero() ? "" : ", starting in " + Quantities.duration(delay));
    }
  }

  /** Ends a silence now, unless it has ended already. */
  record Expire(String id) implements SilenceAction {

    public Expire {
      if (id.isEmpty()) {
        throw new IllegalArgumentException("the ID must not be empty");
      }
    }
  }
}
