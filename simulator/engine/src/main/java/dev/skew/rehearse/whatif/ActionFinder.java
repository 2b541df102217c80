package dev.skew.rehearse.whatif;

import dev.skew.rehearse.scenario.Story;
import dev.skew.rehearse.scenario.StoryStep;
import dev.skew.rehearse.simulation.RunRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Finds the actions to omit from a fork, and lists the alternatives if none matches. */
final class ActionFinder {

  private static final String WAITS =
      "that step waits for a condition or for a step without a fixed time, and a fork can omit only commands whose times are known before the run (instead, use skew import --scenario FILE --what-if 'without %s')";

  private final RunRequest base;
  private final long atNanos;
  private final List<ScheduledAction> actions;
  private final List<String> problems;

  ActionFinder(RunRequest base, long atNanos, List<String> problems) {
    this.base = base;
    this.atNanos = atNanos;
    this.actions = ScheduledAction.from(atNanos, base);
    this.problems = problems;
  }

  /** The only matching action; otherwise records a problem and returns empty. */
  Optional<ScheduledAction> find(String query) {
    List<ScheduledAction> found = matching(query, actions);
    if (found.size() == 1) {
      return Optional.of(found.get(0));
    }
    problems.add(
        "cannot omit '" + query + "': " + (found.isEmpty() ? missing(query) : ambiguous(found)));
    return Optional.empty();
  }

  /** The actions that can be omitted, as a message suffix. */
  @Override
  public String toString() {
    return actions.isEmpty()
        ? "; no commands run at or after the fork at " + Fork.formatTime(atNanos)
        : "; commands at or after the fork at " + Fork.formatTime(atNanos) + ":" + list(actions);
  }

  private String missing(String query) {
    List<ScheduledAction> past = matching(query, ScheduledAction.from(0, base));
    if (!past.isEmpty()) {
      return ("it ran at %s, before the fork at %s; fork earlier, or add a command that "
              + "reverts it")
          .formatted(Fork.formatTime(past.get(0).atNanos()), Fork.formatTime(atNanos));
    }
    return whyUnscheduled(query).orElse("no matching command") + this;
  }

  /** Explains a step of a story that has no command with a time known before the run. */
  private Optional<String> whyUnscheduled(String query) {
    Story story = base.scenario().story();
    List<Optional<Duration>> times = story.fixedTimes();
    for (int i = 0; i < times.size(); i++) {
      StoryStep step = story.steps().get(i);
      boolean isNamed = story.nameAt(i).equals(query);
      if (step.command().isEmpty() && isNamed) {
        return Optional.of("that step has no command");
      }
      if (step.command().isPresent()
          && times.get(i).isEmpty()
          && (isNamed || step.commandLine().contains(query))) {
        return Optional.of(WAITS.formatted(step.id().isEmpty() ? "ID" : step.id()));
      }
    }
    return Optional.empty();
  }

  private static String ambiguous(List<ScheduledAction> found) {
    return "ambiguous; use an ID or a longer part of one of these commands:" + list(found);
  }

  private List<ScheduledAction> matching(String query, List<ScheduledAction> actions) {
    List<ScheduledAction> named =
        actions.stream()
            .filter(action -> action.name().equals(query) || action.idIn(base).equals(query))
            .toList();
    return named.isEmpty()
        ? actions.stream().filter(action -> action.line().contains(query)).toList()
        : named;
  }

  private static String list(List<ScheduledAction> actions) {
    StringBuilder list = new StringBuilder();
    for (ScheduledAction action : actions) {
      list.append("\n  ")
          .append(action.name())
          .append(", at ")
          .append(Fork.formatTime(action.atNanos()));
      if (!action.name().contains(action.line())) {
        list.append(": ").append(action.line());
      }
    }
    return list.toString();
  }
}
