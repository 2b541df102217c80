package dev.skew.training.exam;

import dev.skew.kernel.text.Suggestions;
import dev.skew.rehearse.shell.Columns;
import dev.skew.training.Play;
import dev.skew.training.PlaySelection;
import dev.skew.training.Scoreboard;
import dev.skew.training.course.Assignment;
import dev.skew.training.course.CourseDrill;
import dev.skew.training.progress.Attempt;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The drills and seeds that an agent may play, and its results so far. */
public final class Exam {
  private static final String NAME = "agent";

  private final List<CourseDrill> drills;
  private final List<Long> seeds;
  private final List<Play> plays;
  private final Consumer<Scoreboard> store;
  private @Nullable Assignment running;

  /**
   * Starts or continues an exam.
   *
   * @param selection if it has no seeds, a drill can be played any number of times with fresh ones
   * @param earlier the plays of earlier sessions
   * @param store receives the results after each change
   * @throws IllegalArgumentException if an earlier play does not belong to these drills and seeds
   */
  public Exam(PlaySelection selection, List<Play> earlier, Consumer<Scoreboard> store) {
    this.drills = selection.drills();
    this.seeds = selection.seeds();
    this.plays = new ArrayList<>();
    this.store = store;
    for (Play play : earlier) {
      CourseDrill drill = find(play.drill()).orElse(null);
      if (drill == null
          || !isOpen(drill)
          || !(seeds.isEmpty() || play.seed() == null || play.seed() == nextSeed(drill))) {
        throw new IllegalArgumentException("its plays belong to other drills or seeds");
      }
      plays.add(play);
    }
    store.accept(scoreboard());
  }

  public synchronized Scoreboard scoreboard() {
    return new Scoreboard(NAME, Math.max(plays.size(), drills.size() * seeds.size()), plays);
  }

  private Optional<CourseDrill> find(String name) {
    return drills.stream().filter(each -> each.name().equals(name)).findFirst();
  }

  private int played(CourseDrill drill) {
    return (int) plays.stream().filter(each -> each.drill().equals(drill.name())).count();
  }

  private boolean isOpen(CourseDrill drill) {
    return seeds.isEmpty() || played(drill) < seeds.size();
  }

  private long nextSeed(CourseDrill drill) {
    return seeds.isEmpty() ? Attempt.freshSeed() : seeds.get(played(drill));
  }

  /** What the agent may know about the drills. */
  public synchronized String listing() {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("DRILL", "LEVEL", "PLAYS LEFT", "TITLE"));
    for (CourseDrill drill : drills) {
      String left = seeds.isEmpty() ? "any" : String.valueOf(seeds.size() - played(drill));
      rows.add(List.of(drill.name(), String.valueOf(drill.level().number()), left, drill.title()));
    }
    return Columns.align(rows, 2, /* padsLast= */ false);
  }

  /**
   * Begins a play, which counts as abandoned until it has another result.
   *
   * @param name null for the first of the drills that have been played least
   */
  public synchronized Assignment begin(@Nullable String name) throws Refusal {
    CourseDrill drill =
        name == null
            ? Collections.min(drills, Comparator.comparingInt(this::played))
            : find(name).orElse(null);
    if (drill == null) {
      List<String> names = drills.stream().map(CourseDrill::name).toList();
      throw new Refusal(
          "Unknown drill '%s'%s\nCall list_drills for the names."
              .formatted(name, Suggestions.hint(String.valueOf(name), names)));
    }
    if (!isOpen(drill)) {
      throw new Refusal(
          drills.stream().anyMatch(this::isOpen)
              ? "No plays of %s are left. Call list_drills to find another.".formatted(name)
              : "All drills have been played. There is nothing left to do.");
    }
    Assignment assignment = new Assignment(drill, nextSeed(drill));
    running = assignment;
    plays.add(Play.started(assignment));
    store.accept(scoreboard());
    return assignment;
  }

  /** Gives the running play its result. */
  public synchronized void end(Play play) {
    if (running != null) {
      running = null;
      plays.set(plays.size() - 1, play);
      store.accept(scoreboard());
    }
  }

  /** Records that the agent has left. Can be called from any thread, also during a tool call. */
  public synchronized void leave() {
    if (running != null) {
      end(Play.abandoned(running));
    }
  }
}
