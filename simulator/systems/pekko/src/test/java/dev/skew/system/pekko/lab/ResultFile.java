package dev.skew.system.pekko.lab;

import static java.util.Comparator.comparing;

import dev.skew.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A stored table with one row for each trial. */
record ResultFile(Path path) {

  /** What Skew gave with three seeds, before the first real trial of each fault. */
  static final ResultFile FIRST_PREDICTIONS = named("first-predictions");

  /** What the real cluster did. */
  static final ResultFile RECORDED = named("recorded");

  private static ResultFile named(String name) {
    return new ResultFile(Checkout.testResource("pekko-lab", name));
  }

  List<TrialResult> trialsOf(LabFault fault) throws IOException {
    return trials().stream().filter(trial -> trial.fault() == fault).toList();
  }

  /** Replaces the rows of the faults that the new trials have. */
  void update(String comment, List<TrialResult> added) throws IOException {
    List<TrialResult> trials = new ArrayList<>(trials());
    trials.removeIf(old -> added.stream().anyMatch(trial -> trial.fault() == old.fault()));
    trials.addAll(added);
    trials.sort(comparing(TrialResult::fault));

    List<String> lines = new ArrayList<>(List.of("# " + comment, TrialResult.HEADING));
    trials.forEach(trial -> lines.add(trial.toString()));
    Files.write(path, lines);
  }

  private List<TrialResult> trials() throws IOException {
    return Files.readAllLines(path).stream()
        .filter(line -> !line.startsWith("#"))
        .map(TrialResult::parse)
        .toList();
  }
}
