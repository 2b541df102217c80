package dev.skew.scenarios;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.TimedCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Repeats pinned runs of a frozen model in a separate JVM. */
final class TraceHashes {

  private TraceHashes() {}

  /** The arguments are the model number, a file of pinned runs, and the file for the results. */
  public static void main(String[] arguments) throws IOException, ScenarioException {
    Model model = Model.of(Long.parseLong(arguments[0]));
    List<String> results = new ArrayList<>();
    for (String line : Files.readAllLines(Path.of(arguments[1]))) {
      PinnedRun pin = PinnedRun.parse(line);
      Path file = PinnedRun.fileOf(model).resolveSibling(pin.file());
      Scenario scenario = ScenarioReader.read(pin.file(), Files.readString(file), model);
      Report report = pin.length().run(scenario, pin.seed(), commands(file));
      results.add(PinnedRun.of(pin.file(), pin.length(), report).toString());
    }
    Files.write(Path.of(arguments[2]), results);
  }

  /** Reads {@code NAME.commands} beside {@code NAME.yaml}: a second and a command on each line. */
  private static List<TimedCommand> commands(Path scenario) throws IOException {
    Path file = Path.of(scenario.toString().replaceFirst("\\.yaml$", ".commands"));
    if (!Files.exists(file)) {
      return List.of();
    }
    return Files.readAllLines(file).stream()
        .map(line -> line.split(" ", 2))
        .map(fields -> new TimedCommand(Long.parseLong(fields[0]) * SimTime.SECOND, fields[1]))
        .toList();
  }
}
