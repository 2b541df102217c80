package dev.skew.training.lesson;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Compares what a learner has changed with what the lesson's own commands change. A change that can
 * derail the lesson is named until the learner goes back. A harmless attempt is named only while
 * its step still lacks the right one, and not if its effect only needs time.
 *
 * @param stage the stage of the current step
 */
record Slips(Tutor tutor, Stage stage) {

  private static final int MAX_NAMED = 2;
  private static final String SAME_EFFECT =
      "In step %d, you did this: %s. The step passes if that has the same effect as this: %s.";

  private record Finding(int step, String sentence, boolean derails) {}

  Optional<Slip> find() {
    List<Finding> findings =
        Stream.concat(
                IntStream.rangeClosed(1, current()).boxed().flatMap(this::inStep),
                Stream.concat(otherRoute().stream(), shortfall().stream()))
            .filter(each -> each.derails() || !needsOnlyTime())
            .toList();
    if (findings.isEmpty()) {
      return Optional.empty();
    }
    List<String> sentences = findings.stream().map(Finding::sentence).distinct().toList();
    String latest =
        String.join(
            " ", sentences.subList(Math.max(0, sentences.size() - MAX_NAMED), sentences.size()));
    boolean derails = findings.stream().anyMatch(Finding::derails);
    return Optional.of(
        new Slip(
            latest + (derails ? " The lesson may no longer go as it says." : ""),
            findings.get(0).step()));
  }

  private boolean needsOnlyTime() {
    return stage == Stage.WAIT && tutor.reference().passesByWaiting(tutor.state(), tutor.run());
  }

  private Stream<Finding> inStep(int step) {
    List<Change> made = madeIn(step);
    return made.isEmpty()
        ? Stream.empty()
        : tutor.reference().of(step).stream()
            .map(all -> all.stream().map(Reference.Expected::change).toList())
            .flatMap(
                expected ->
                    made.stream().flatMap(each -> judge(step, each, made, expected).stream()));
  }

  private Optional<Finding> judge(
      int step, Change change, List<Change> made, List<Change> expected) {
    Goal goal = tutor.lesson().steps().get(step - 1).goal();
    // The server to which a write is sent can be among its settings.
    Predicate<Change> isSameAim = change.sparesServers() ? change::resembles : change::hasTargetsOf;
    if (expected.stream()
        .anyMatch(
            each ->
                goal.acceptsFor(each, change) || (goal.names(change) && isSameAim.test(each)))) {
      return Optional.empty();
    }
    Optional<Change> replaced =
        expected.stream().filter(each -> goal.leavesToEffect(each, change)).findFirst();
    if (replaced.isPresent()) {
      boolean isOpen =
          step == current() && stage == Stage.WAIT && made.stream().noneMatch(goal::names);
      return replaced.filter(each -> isOpen).map(each -> otherRepair(step, change, each));
    }
    // A did without nodes leaves the choice to the learner, but allows no second fault.
    boolean isChoice =
        goal.names(change)
            && made.stream().noneMatch(each -> expected.stream().anyMatch(each::hasEffectOf));
    boolean isOtherRepair = !change.isHarmful() && expected.stream().anyMatch(change::staysWithin);
    if (!isChoice && !isOtherRepair && !change.sparesServers()) {
      return Optional.of(new Finding(step, sentence(step, change, expected), /* derails= */ true));
    }
    boolean isAttempt = isOtherRepair || expected.stream().anyMatch(change::isKindOf);
    boolean isLacking = stage == Stage.ACT || (stage == Stage.WAIT && isChoice && !isOtherRepair);
    return step == current() && isAttempt && isLacking
        ? Optional.of(new Finding(step, sentence(step, change, expected), /* derails= */ false))
        : Optional.empty();
  }

  private static Finding otherRepair(int step, Change made, Change suggested) {
    return new Finding(
        step, SAME_EFFECT.formatted(step, made.inWords(), suggested.inWords()), false);
  }

  private String sentence(int step, Change change, List<Change> expected) {
    OptionalInt later =
        IntStream.rangeClosed(step + 1, tutor.lesson().steps().size())
            .filter(each -> expectedIn(each).anyMatch(one -> change.hasEffectOf(one.change())))
            .findFirst();
    Optional<Change> meant =
        Stream.concat(
                expected.stream().filter(change::isKindOf),
                expected.stream().filter(change::staysWithin))
            .findFirst();
    if (meant.isEmpty()) {
      return later.isPresent()
          ? "In step %d, you did what belongs to step %d: %s."
              .formatted(step, later.getAsInt(), change.inWords())
          : "Step %d does not ask for this: %s.".formatted(step, change.inWords());
    }
    if (!change.hasTargetsOf(meant.get())
        && !change.targets().isEmpty()
        && !change.sparesServers()) {
      return "In step %d, you acted on %s, but the step is about %s."
          .formatted(
              step, String.join(", ", change.targets()), String.join(", ", meant.get().targets()));
    }
    return "In step %d, you did this: %s. The step asks for this: %s."
        .formatted(step, change.inWords(), meant.get().inWords());
  }

  /** The step's action, made by a line that lacks what the step requires of that same line. */
  private Optional<Finding> otherRoute() {
    Goal goal = tutor.step().goal();
    boolean isMissed =
        stage == Stage.ACT
            && !goal.typed().isEmpty()
            && tutor.state().lineNanos() == null
            && madeIn(current()).stream().anyMatch(goal::names)
            && expectedIn(current())
                .anyMatch(
                    each -> goal.names(each.change()) && Goal.contains(each.line(), goal.typed()));
    String sentence = "In step %d, it matters how you do it: the command must contain \"%s\".";
    return isMissed
        ? Optional.of(new Finding(current(), sentence.formatted(current(), goal.typed()), true))
        : Optional.empty();
  }

  /**
   * The step's action on the right servers, but with other settings or only in part, while its
   * effect is missing.
   */
  private Optional<Finding> shortfall() {
    Goal goal = tutor.step().goal();
    List<Change> made = madeIn(current()).stream().filter(goal::names).toList();
    if (stage != Stage.WAIT || goal.effect().isEmpty() || made.isEmpty()) {
      return Optional.empty();
    }
    List<Change> expected =
        expectedIn(current()).map(Reference.Expected::change).filter(goal::names).toList();
    List<Change> missing =
        expected.stream()
            .filter(each -> made.stream().anyMatch(each::hasTargetsOf))
            .filter(each -> made.stream().noneMatch(change -> change.hasEffectOf(each)))
            .toList();
    if (missing.isEmpty()) {
      return Optional.empty();
    }
    List<Change> others =
        made.stream().filter(each -> expected.stream().noneMatch(each::hasEffectOf)).toList();
    String sentence =
        others.isEmpty()
            ? "You did a part of step %d. It also asks for this: %s."
                .formatted(current(), inWords(missing))
            : SAME_EFFECT.formatted(current(), inWords(others), inWords(missing));
    return Optional.of(new Finding(current(), sentence, /* derails= */ false));
  }

  private static String inWords(List<Change> changes) {
    return changes.stream().map(Change::inWords).distinct().collect(Collectors.joining("; "));
  }

  private Stream<Reference.Expected> expectedIn(int step) {
    return tutor.reference().of(step).stream().flatMap(List::stream);
  }

  private List<Change> madeIn(int step) {
    List<LessonState.Start> starts = tutor.state().starts();
    int end = step < current() ? starts.get(step).commands() : Integer.MAX_VALUE;
    return tutor.run().changes(starts.get(step - 1).commands(), end).stream()
        .filter(Change::altersSystem)
        .toList();
  }

  private int current() {
    return tutor.state().step();
  }
}
