package dev.skew.rehearse.silence;

import dev.skew.kernel.SimTime;
import dev.skew.observe.pager.Silence;
import dev.skew.observe.telemetry.LabelMatcher;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * The silences of one run.
 *
 * <p>Notifications are computed anew from the start of the run, so an action must not change what
 * was muted before it. That includes its own millisecond, whose notifications are already out.
 */
public final class Silences {

  private final Map<String, RunSilence> byId = new LinkedHashMap<>();
  private final List<Period> periods = new ArrayList<>();

  /** The time for which one action mutes alerts. */
  private record Period(
      String id, String entry, List<LabelMatcher> matchers, long fromNanos, long untilNanos) {

    Period endedAt(long nanos) {
      return new Period(id, entry, matchers, fromNanos, Math.min(untilNanos, nanos));
    }

    Silence toSilence(long startMillis) {
      return new Silence(
          matchers,
          startMillis + fromNanos / SimTime.MILLISECOND,
          startMillis + untilNanos / SimTime.MILLISECOND);
    }
  }

  /**
   * Performs an action, and returns the ID of its silence.
   *
   * @param entry the name in the trace of the command or timeline entry that has the action
   */
  public String perform(SilenceAction action, String entry, long nowNanos) {
    long effectNanos = nowNanos + SimTime.MILLISECOND;
    periods.replaceAll(each -> each.id().equals(action.id()) ? each.endedAt(effectNanos) : each);
    if (!(action instanceof SilenceAction.Add add)) {
      byId.computeIfPresent(action.id(), (id, silence) -> silence.endedAt(nowNanos));
      return action.id();
    }
    String id = add.id().isEmpty() ? newId(add, nowNanos) : add.id();
    RunSilence silence = RunSilence.of(add.withId(id), list(), nowNanos);
    byId.put(id, silence);
    long fromNanos = Math.max(silence.fromNanos(), effectNanos);
    periods.add(new Period(id, entry, silence.matchers(), fromNanos, silence.untilNanos()));
    return id;
  }

  /** Independent of unlike silences, so that a later command finds it in a fork that omits them. */
  private String newId(SilenceAction.Add add, long nowNanos) {
    String id = nowNanos + " " + Silence.formatMatchers(add.matchers());
    do {
      id = UUID.nameUUIDFromBytes(id.getBytes(StandardCharsets.UTF_8)).toString();
    } while (byId.containsKey(id));
    return id;
  }

  /** All silences in the order of their creation, including expired ones. */
  public List<RunSilence> list() {
    return List.copyOf(byId.values());
  }

  /**
   * What the pager mutes.
   *
   * @param startMillis the Unix time at which the run started
   * @param counts selects the commands and timeline entries, by their names in the trace
   */
  public List<Silence> forPager(long startMillis, Predicate<String> counts) {
    return periods.stream()
        .filter(each -> counts.test(each.entry()))
        .map(each -> each.toSilence(startMillis))
        .toList();
  }
}
