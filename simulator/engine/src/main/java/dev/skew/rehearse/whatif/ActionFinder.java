package dev.skew.rehearse.whatif;

import dev.skew.rehearse.scenario.Story;
import dev.skew.rehearse.simulation.RunRequest;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the actions to omit from a fork, and lists the alternatives if none matches. */
final class ActionFinder {

  private final RunRequest base;
  private final long atNanos;
  private final List<ScheduledAction> timed;
  private final List<ScheduledAction> waiting;
  private final Function<String, OptionalLong> stepTimes;
  private final List<String> problems;

  /**
   * Looks among the actions at or after a time.
   *
   * @param stepTimes when the step with a name happens in the base; empty if it does not
   */
  ActionFinder(
      RunRequest base,
      long atNanos,
      Function<String, OptionalLong> stepTimes,
      List<String> problems) {
    this.base = base;
    this.atNanos = atNanos;
    this.timed = ScheduledAction.from(atNanos, base);
    this.waiting = ScheduledAction.waitingSteps(base, atNanos);
    this.stepTimes = stepTimes;
    this.problems = problems;
  }

  /** The only matching action; otherwise records a problem and returns empty. */
  Optional<ScheduledAction> find(String query) {
    List<ScheduledAction> matches = matching(query, timed);
    List<ScheduledAction> found = matches.stream().filter(this::isAfterFork).toList();
    if (found.size() == 1) {
      return Optional.of(withTime(found.get(0)));
    }
    problems.add(
        "cannot omit '" + query + "': " + (found.isEmpty() ? missing(query) : ambiguous(found)));
    return Optional.empty();
  }

  /** The action, and those that would only end it. */
  Stream<ScheduledAction> withItsEnds(ScheduledAction action) {
    boolean hasRunBefore =
        !waiting.contains(action.at(atNanos)) && !ScheduledAction.from(0, base).contains(action);
    if (hasRunBefore) { // A repeating entry keeps the occurrences before the fork.
      return Stream.of(action);
    }
    Stream<ScheduledAction> ends =
        Stream.concat(timed.stream(), waiting.stream())
            .filter(each -> each.onlyEnds(action) && isAfterFork(each))
            .map(this::withTime);
    return Stream.concat(Stream.of(action), ends);
  }

  private boolean isAfterFork(ScheduledAction action) {
    return withTime(action).atNanos() >= atNanos;
  }

  /** A step that never happens in the base can still happen in the branch, from the fork on. */
  private ScheduledAction withTime(ScheduledAction action) {
    return waiting.contains(action)
        ? action.at(stepTimes.apply(action.name()).orElse(atNanos))
        : action;
  }

  /** The actions that can be omitted, as a message suffix. */
  @Override
  public String toString() {
    List<ScheduledAction> actions = Stream.concat(timed.stream(), waiting.stream()).toList();
    return actions.isEmpty()
        ? "; no commands run at or after the fork at " + Fork.formatTime(atNanos)
        : "; commands at or after the fork at " + Fork.formatTime(atNanos) + ":" + list(actions);
  }

  private String missing(String query) {
    List<ScheduledAction> past = matching(query, ScheduledAction.from(0, base));
    if (!past.isEmpty()) {
      return ("it ran at %s, before the fork at %s; fork earlier, or add a command that "
              + "reverts it")
          .formatted(Fork.formatTime(withTime(past.get(0)).atNanos()), Fork.formatTime(atNanos));
    }
    Story story = base.scenario().story();
    boolean isStepWithoutCommand =
        IntStream.range(0, story.steps().size())
            .anyMatch(
                i -> story.nameAt(i).equals(query) && story.steps().get(i).command().isEmpty());
    return (isStepWithoutCommand ? "that step has no command" : "no matching command") + this;
  }

  private String ambiguous(List<ScheduledAction> found) {
    return "ambiguous; use an ID or a longer part of one of these commands:" + list(found);
  }

  /** A part of a line selects a step that waits only if no action with a known time has it. */
  private List<ScheduledAction> matching(String query, List<ScheduledAction> actions) {
    Predicate<ScheduledAction> hasPart = action -> action.line().contains(query);
    return Stream.of(
            Stream.concat(actions.stream(), waiting.stream()).filter(each -> each.isCalled(query)),
            actions.stream().filter(hasPart),
            waiting.stream().filter(hasPart))
        .map(Stream::toList)
        .filter(found -> !found.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  private String list(List<ScheduledAction> actions) {
    StringBuilder list = new StringBuilder();
    for (ScheduledAction action : actions) {
      // In a run that an earlier release stored, two actions can have the same ID.
      boolean isUnique = actions.stream().filter(each -> each.isCalled(action.id())).count() == 1;
      list.append("\n  ")
          .append(isUnique ? action.id() : action.name())
          .append(
              waiting.contains(action)
                  ? ", which waits"
                  : ", at " + Fork.formatTime(action.atNanos()));
      if (!action.name().contains(action.line())) {
        list.append(": ").append(action.line());
      }
    }
    return list.toString();
  }
}
