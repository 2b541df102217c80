package dev.skew.rehearse.whatif;

import dev.skew.rehearse.simulation.RunRequest;
import java.util.List;
import java.util.Optional;

/** Finds what somebody wants to leave out, and tells what there is where it is not found. */
final class Choice {

  private final RunRequest base;
  private final long atNanos;
  private final List<Act> acts;
  private final List<String> problems;

  Choice(RunRequest base, long atNanos, List<String> problems) {
    this.base = base;
    this.atNanos = atNanos;
    this.acts = Act.from(atNanos, base);
    this.problems = problems;
  }

  /** The one act that is meant; empty when none or several are, which is a problem then. */
  Optional<Act> of(String what) {
    List<Act> found = matching(what, acts);
    if (found.size() == 1) {
      return Optional.of(found.get(0));
    }
    problems.add("cannot omit '" + what + "': " + (found.isEmpty() ? missing(what) : many(found)));
    return Optional.empty();
  }

  /** All that can be left out, as the end of a sentence. */
  @Override
  public String toString() {
    return acts.isEmpty()
        ? "; no commands run at or after the fork at " + Fork.instant(atNanos)
        : "; commands at or after the fork at " + Fork.instant(atNanos) + ":" + list(acts);
  }

  private String missing(String what) {
    List<Act> past = matching(what, Act.from(0, base));
    if (!past.isEmpty()) {
      return ("it ran at %s, before the fork at %s; fork earlier, or add a command that "
              + "reverts it")
          .formatted(Fork.instant(past.get(0).atNanos()), Fork.instant(atNanos));
    }
    return "no matching command" + this;
  }

  private static String many(List<Act> found) {
    return "ambiguous; use an ID or a longer part of one of these commands:" + list(found);
  }

  private static List<Act> matching(String what, List<Act> acts) {
    List<Act> named = acts.stream().filter(act -> act.name().equals(what)).toList();
    return named.isEmpty()
        ? acts.stream().filter(act -> act.line().contains(what)).toList()
        : named;
  }

  private static String list(List<Act> acts) {
    StringBuilder list = new StringBuilder();
    for (Act act : acts) {
      list.append("\n  ").append(act.name()).append(", at ").append(Fork.instant(act.atNanos()));
      if (!act.name().contains(act.line())) {
        list.append(": ").append(act.line());
      }
    }
    return list.toString();
  }
}
