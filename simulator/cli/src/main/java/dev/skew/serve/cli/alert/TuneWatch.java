package dev.skew.serve.cli.alert;

import dev.skew.alerts.report.TuneChanges;
import dev.skew.alerts.report.TuneFormat;
import dev.skew.alerts.report.TuneReport;
import dev.skew.kernel.text.ControlCharacters;
import dev.skew.kernel.text.Listing;
import dev.skew.runs.input.BadInputException;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.console.ExitCode;
import dev.skew.serve.cli.console.Interruption;
import dev.skew.serve.cli.console.Interrupts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Repeats a coverage map whenever its files change, until Ctrl-C. */
final class TuneWatch {

  private static final Duration POLL = Duration.ofMillis(100);
  private static final int MAX_NAMED_FILES = 3;

  /** Reads the files again, and maps them. */
  interface Round {
    /** Ends early, with a partial map, once it is told to stop. */
    LocalTuning run(BooleanSupplier isStopped);
  }

  private final Round round;
  private final WatchedFiles files;
  private final TuneOutputs outputs;
  private final Console console;

  /** The last report that was shown. Nothing else is kept between rounds. */
  private Optional<TuneReport> shown = Optional.empty();

  TuneWatch(Round round, WatchedFiles files, TuneOutputs outputs, Console console) {
    this.round = round;
    this.files = files;
    this.outputs = outputs;
    this.console = console;
  }

  /** Rejects the options that do not fit. */
  static void validate(TuneScenarios scenarios, TuneOutputs outputs, boolean hasServerOrHistory) {
    if (!scenarios.hasSystem()) {
      throw new BadInputException(
          "--watch repeats a coverage map; add --system, or run it without RULES in a project");
    }
    boolean writesFiles =
        outputs.rulePath().isPresent() || outputs.exportPath().isPresent() || scenarios.savesPlan();
    if (writesFiles || outputs.format() != TuneFormat.TEXT || scenarios.isDryRun()) {
      throw new BadInputException(
          "--watch prints changes, and writes only --report; remove --write, --export, --save-plan, --format and --dry-run");
    }
    if (hasServerOrHistory) {
      throw new BadInputException(
          "--watch works on local files alone; remove --server, --prometheus and --history");
    }
  }

  int run(Interrupts interrupts) {
    try (Interruption interruption = new Interruption(interrupts, console)) {
      interruption.expect("stopping");
      do {
        map(interruption);
      } while (awaitChange(interruption));
    }
    return ExitCode.INTERRUPTED;
  }

  /** A file that is saved meanwhile ends the round, whose runs stay in the cache. */
  private void map(Interruption interruption) {
    AtomicBoolean isOutdated = new AtomicBoolean();
    BooleanSupplier isStopped =
        () -> {
          isOutdated.compareAndSet(false, interruption.isRequested() || files.hasChanged());
          return isOutdated.get();
        };
    try {
      LocalTuning tuning = round.run(isStopped);
      if (!isOutdated.get()) {
        show(tuning);
      }
    } catch (BadInputException e) {
      console.clearLive();
      e.problems().forEach(console.err()::println);
    }
  }

  private void show(LocalTuning tuning) {
    if (shown.isEmpty()) {
      tuning.print();
    } else {
      console.print(new TuneChanges(shown.get(), tuning.report()).section());
    }
    console.out().flush();
    outputs.writePage(tuning);
    shown = Optional.of(tuning.report());
  }

  /** Returns false after Ctrl-C. */
  private boolean awaitChange(Interruption interruption) {
    if (!interruption.isRequested() && !files.hasChanged()) {
      console.err().println();
      console.err().println("watching for changes; press Ctrl-C to stop");
    }
    while (!interruption.isRequested()) {
      boolean hasChanged = files.hasChanged();
      // The pause also lets an editor finish a save that takes several writes.
      LockSupport.parkNanos(POLL.toNanos());
      List<Path> changed = hasChanged ? files.takeChanged() : List.of();
      if (!changed.isEmpty()) {
        console
            .err()
            .println(
                ControlCharacters.toSpaces("changed: " + Listing.of(changed, MAX_NAMED_FILES)));
        return true;
      }
    }
    return false;
  }
}
