package dev.skew.runs.report;

import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.StepResult;
import dev.skew.runs.document.Block;
import java.util.List;

/**
 * A run as a newcomer is told it: what happened, who was paged, what users lost, and the verdict.
 */
public final class RunStory {

  /**
   * The most rows of each list.
   *
   * @param explains whether to say why a command failed, or why an alert reached nobody
   */
  public record Room(int faults, int pages, int periods, int reasons, boolean explains) {

    /**
     * The sizes of a story, largest first. With less than the last, the story would make no sense.
     */
    public static final List<Room> CHOICES =
        List.of(
            new Room(12, 8, 4, 8, /* explains= */ true),
            new Room(10, 6, 2, 6, /* explains= */ true),
            new Room(8, 5, 1, 5, /* explains= */ true),
            new Room(8, 5, 1, 5, /* explains= */ false),
            new Room(7, 4, 1, 4, /* explains= */ false),
            new Room(6, 3, 1, 3, /* explains= */ false),
            new Room(5, 2, 1, 3, /* explains= */ false));
  }

  private final FaultStory faults;
  private final List<StepResult> steps;
  private final PageStory pages;
  private final UserLosses losses;
  private final VerdictStory verdict;

  public RunStory(OverviewSections events) {
    this.faults = new FaultStory(events.overview());
    this.steps = events.report().steps();
    this.pages = PageStory.of(events);
    this.losses = new UserLosses(events.report(), events.overview());
    this.verdict = new VerdictStory(events.report());
  }

  /** The sentences of a run's summary about lost writes and wrong answers. */
  public static List<String> dataLosses(Report report, RunOverview overview) {
    return new UserLosses(report, overview).ofData();
  }

  /** The story at its largest size, without the verdict and the bars that a terminal draws. */
  public RunAccount account() {
    Room room = Room.CHOICES.get(0);
    return new RunAccount(
        losses.headline(),
        RunAccount.Part.of(losses.withoutBars(room.periods)),
        RunAccount.Part.of(faults.section(room, steps)),
        RunAccount.Part.of(pages.section(room)));
  }

  public List<Block> onScreen(Room room) {
    return List.of(
        faults.section(room, steps),
        pages.section(room),
        losses.withBars(room.periods),
        verdict.section(room.reasons));
  }
}
