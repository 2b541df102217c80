package dev.skew.rehearse.runbook;

import dev.skew.rehearse.runbook.Checklist.Item;
import dev.skew.rehearse.runbook.Checklist.State;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Computes the state of a runbook's steps in order. Each step counts only from the start of the
 * previous one, so that the state before the incident completes nothing. Inspection steps do not
 * block later steps.
 */
final class RunbookProgress {

  private static final Comparator<Attempt> FIRST_DONE_OR_LAST_STARTED =
      Comparator.comparingLong(Attempt::doneNanos)
          .thenComparing(Comparator.comparingLong(Attempt::startedNanos).reversed());

  private final Runbook runbook;
  private final ConditionEvaluator evaluator;
  private final List<Tick> ticks;
  private final Set<String> visitedChoices = new HashSet<>(); // never iterated
  private final Set<String> rejectedChoices = new HashSet<>(); // never iterated

  /** Choices between which no action has decided. */
  private final Set<String> undecidedChoices = new HashSet<>(); // never iterated

  /** Undecided choices that do not block, because a branch without an action was completed. */
  private final Set<String> bypassedChoices = new TreeSet<>();

  private long bypassedNanos;
  private long sinceNanos;
  private boolean isBlocked;

  /** When the latest question was checked. A runbook that was opened before is no answer to it. */
  private long askedNanos;

  private boolean followsLinks;

  /**
   * @param ticks the manual check-offs of this runbook, in time order
   */
  RunbookProgress(Runbook runbook, ConditionEvaluator evaluator, List<Tick> ticks) {
    this.runbook = runbook;
    this.evaluator = evaluator;
    for (Tick each : ticks) {
      sinceNanos = each.step() == 0 ? each.atNanos() : sinceNanos;
    }
    int started = ticks.stream().map(Tick::step).toList().lastIndexOf(0);
    this.ticks = ticks.subList(started + 1, ticks.size());
  }

  /** The items as in frozen models, where opening another runbook completes a step. */
  List<Item> items() {
    List<Item> items = evaluate();
    markNext(items, Set.of());
    return items;
  }

  /**
   * The alternatives of a completed branch stay open, but are not next.
   *
   * @param isComplete tests a runbook that a step has opened, by its name
   */
  List<Item> itemsOnChosenPath(Predicate<String> isComplete) {
    followsLinks = true;
    List<Item> items = evaluate();
    Set<String> alternatives = new TreeSet<>(bypassedChoices);
    items.stream()
        .filter(each -> each.state() == State.DONE)
        .forEach(each -> alternatives.remove(each.step().answer()));
    markNext(items, alternatives);
    awaitLinkedRunbooks(items, isComplete);
    return items;
  }

  /**
   * A step that opens a runbook is done with that one, by hand, or once a later step verifies it.
   */
  private void awaitLinkedRunbooks(List<Item> items, Predicate<String> isComplete) {
    for (int i = items.size() - 1; i >= 0; i--) {
      Item item = items.get(i);
      if (item.state() != State.DONE) {
        continue;
      }
      if (item.step().isBlocking()) {
        return;
      }
      if (manualTime(i).isEmpty()
          && item.step().linkedRunbook().filter(isComplete.negate()).isPresent()) {
        items.set(i, item.withState(State.BEGUN));
      }
    }
  }

  private List<Item> evaluate() {
    List<Item> items = new ArrayList<>();
    for (int i = 0; i < runbook.steps().size(); i++) {
      items.add(item(i));
    }
    completeInspections(items);
    closeUndecidedBranches(items);

    return items;
  }

  private Item item(int index) {
    Step step = runbook.steps().get(index);
    if (!isBlocked && !step.answer().isEmpty() && visitedChoices.add(step.answer())) {
      choose(runbook.choicesWith(step.answer()), index);
    }
    if (rejectedChoices.contains(step.answer())) {
      visitedChoices.addAll(step.choices());
      rejectedChoices.addAll(step.choices());
      return new Item(step, State.NOT_NEEDED, OptionalLong.empty(), "");
    }
    boolean isBypassed = bypassedChoices.contains(step.answer());
    if (isBypassed) {
      bypassedChoices.addAll(step.choices());
    } else {
      sinceNanos = Math.max(sinceNanos, bypassedNanos);
    }
    OptionalLong done = manualTime(index);
    OptionalLong started = OptionalLong.empty();
    String problem = "";
    try {
      done = done(index);
      started = started(step);
    } catch (ConditionException e) {
      problem = String.valueOf(e.getMessage());
    }
    if (step.isBlocking() && !isBlocked && !isBypassed) {
      isBlocked = done.isEmpty();
      sinceNanos = started.orElse(done.orElse(sinceNanos));
    }
    if (followsLinks && !step.choices().isEmpty()) {
      askedNanos = Math.max(askedNanos, done.orElse(0));
    }
    if (done.isPresent()) {
      return new Item(step, State.DONE, done, problem);
    }
    return new Item(step, started.isPresent() ? State.BEGUN : State.OPEN, started, problem);
  }

  private OptionalLong done(int index) throws ConditionException {
    Step step = runbook.steps().get(index);
    OptionalLong manual = manualTime(index);
    boolean isLinkedBranch = !step.answer().isEmpty() && step.linkedRunbook().isPresent();
    long fromNanos = isLinkedBranch ? Math.max(sinceNanos, askedNanos) : sinceNanos;
    OptionalLong observed =
        isBlocked || step.done().isEmpty()
            ? OptionalLong.empty()
            : evaluator.firstMetNanos(step.done(), fromNanos);
    return manual.isPresent() && manual.getAsLong() <= observed.orElse(Long.MAX_VALUE)
        ? manual
        : observed;
  }

  /** When the action of a blocking step was taken. */
  private OptionalLong started(Step step) throws ConditionException {
    return isBlocked || !step.isBlocking() || step.actions().isEmpty()
        ? OptionalLong.empty()
        : evaluator.firstMetNanos(step.actions(), sinceNanos);
  }

  private OptionalLong manualTime(int index) {
    return ticks.stream()
        .filter(each -> each.step() == index + 1)
        .mapToLong(Tick::atNanos)
        .findFirst();
  }

  /** A typed command is weak evidence, so only an action rules out the other branches. */
  private void choose(List<String> answers, int from) {
    visitedChoices.addAll(answers);
    Optional<Attempt> chosen = bestAttempt(answers, from);
    if (chosen.isPresent()) {
      rejectedChoices.addAll(answers);
      rejectedChoices.remove(chosen.get().answer());
      return;
    }
    undecidedChoices.addAll(answers);
    firstCompletion(answers, from)
        .ifPresent(
            atNanos -> {
              bypassedChoices.addAll(answers);
              bypassedNanos = Math.max(bypassedNanos, atNanos);
            });
  }

  /** The branch whose action was completed first, or else was started last. */
  private Optional<Attempt> bestAttempt(List<String> answers, int from) {
    return answers.stream()
        .map(answer -> attempt(answer, from))
        .filter(each -> each.startedNanos() >= 0)
        .min(FIRST_DONE_OR_LAST_STARTED);
  }

  /** When the last step of a branch without a blocking step was first done. */
  private OptionalLong firstCompletion(List<String> answers, int from) {
    return answers.stream().flatMapToLong(answer -> completion(answer, from).stream()).min();
  }

  private OptionalLong completion(String answer, int from) {
    List<Integer> branch = branch(answer, from);
    if (branch.isEmpty() || branch.stream().map(runbook.steps()::get).anyMatch(Step::isBlocking)) {
      return OptionalLong.empty();
    }
    int last = branch.get(branch.size() - 1);
    List<String> nested = runbook.steps().get(last).choices();
    try {
      return nested.isEmpty() ? done(last) : firstCompletion(nested, last + 1);
    } catch (ConditionException e) {
      return OptionalLong.empty(); // the step's own item reports the reason
    }
  }

  /** The indexes of the steps for an answer. */
  private List<Integer> branch(String answer, int from) {
    return IntStream.range(from, runbook.steps().size())
        .filter(i -> runbook.steps().get(i).answer().equals(answer))
        .boxed()
        .toList();
  }

  /**
   * The progress of the first blocking step of a branch.
   *
   * @param doneNanos {@link Long#MAX_VALUE} if it is not done
   * @param startedNanos -1 if it is not started
   */
  private record Attempt(String answer, long doneNanos, long startedNanos) {}

  private Attempt attempt(String answer, int from) {
    for (int i : branch(answer, from)) {
      Step step = runbook.steps().get(i);
      if (step.isBlocking()) {
        try {
          OptionalLong done = done(i);
          long startedNanos = started(step).orElse(done.orElse(-1));
          return new Attempt(answer, done.orElse(Long.MAX_VALUE), startedNanos);
        } catch (ConditionException e) {
          break; // the step's own item reports the reason
        }
      }
      Optional<Attempt> nested = bestAttempt(step.choices(), i + 1);
      if (nested.isPresent()) {
        return new Attempt(answer, nested.get().doneNanos(), nested.get().startedNanos());
      }
    }
    return new Attempt(answer, Long.MAX_VALUE, -1);
  }

  /** Marks open inspection steps as done if a later blocking step has started. */
  private void completeInspections(List<Item> items) {
    OptionalLong passed = OptionalLong.empty();
    for (int i = items.size() - 1; i >= 0; i--) {
      Item item = items.get(i);
      if (item.state() == State.OPEN
          && item.step().isInspection()
          && passed.isPresent()
          && !undecidedChoices.contains(item.step().answer())) {
        items.set(i, new Item(item.step(), State.DONE, passed, "", /* isSkipped= */ true));
      } else if (item.sinceNanos().isPresent() && item.step().isBlocking()) {
        passed = item.sinceNanos();
      }
    }
  }

  /** Skipped steps of undecided branches are not needed once a later common step is done. */
  private void closeUndecidedBranches(List<Item> items) {
    boolean isPassed = false;
    for (int i = items.size() - 1; i >= 0; i--) {
      Item item = items.get(i);
      Step step = item.step();
      if (step.answer().isEmpty()) {
        isPassed |= item.state() == State.DONE && step.isBlocking();
      } else if (isPassed
          && item.state() == State.OPEN
          && undecidedChoices.contains(step.answer())
          && (!step.isBlocking() || bypassedChoices.contains(step.answer()))) {
        items.set(i, item.withState(State.NOT_NEEDED));
      }
    }
  }

  /** Marks the next step, or the next step of each branch if none is chosen yet. */
  private void markNext(List<Item> items, Set<String> skippedAnswers) {
    List<State> states =
        items.stream()
            .map(
                each ->
                    each.state() == State.OPEN && skippedAnswers.contains(each.step().answer())
                        ? State.NOT_NEEDED
                        : each.state())
            .toList();
    if (states.contains(State.BEGUN)) {
      return;
    }
    int afterLastDone = states.lastIndexOf(State.DONE) + 1;
    int first = states.subList(afterLastDone, states.size()).indexOf(State.OPEN);
    int index = first < 0 ? states.indexOf(State.OPEN) : afterLastDone + first;
    if (index < 0) {
      return;
    }
    String answer = items.get(index).step().answer();
    Set<String> branches = new HashSet<>(runbook.choicesWith(answer)); // never iterated
    branches.add(answer);
    for (int i = index; i < items.size(); i++) {
      Item item = items.get(i);
      if (states.get(i) == State.OPEN && branches.remove(item.step().answer())) {
        items.set(i, item.withState(State.NEXT));
      }
    }
  }
}
