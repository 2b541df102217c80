package dev.skew.serve.cli;

import dev.skew.rehearse.tune.NamedFault;
import dev.skew.rehearse.simulation.Monitoring;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.rehearse.tune.Tuning;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Writes what rules did wrong, so that it can be seen again without this program. */
record TuneExport(Path folder) {

  /** Before the runs, so that a bad path costs nothing. */
  static TuneExport into(Path folder) throws BadInputException {
    try {
      Files.createDirectories(folder);
      return new TuneExport(folder);
    } catch (IOException e) {
      throw new BadInputException(
          folder + ": cannot create directory: " + InputFiles.reason(folder, e));
    }
  }

  /** A test for promtool and the telemetry of each mistake. */
  void write(Tuning tuning, SimulationRunner runner, RuleFiles rules, Console console)
      throws BadInputException {
    if (tuning.mistakes().isEmpty()) {
      console.err().println("no missed faults or false positives to export to " + folder);
    }
    Set<Optional<NamedFault>> written = new HashSet<>();
    for (Tuning.Mistake each : tuning.mistakes()) {
      if (!written.add(each.fault())) {
        continue; // the first of each kind is enough to learn from
      }
      RunRequest request = each.trial().request();
      Monitoring monitoring = each.trial().monitoring();
      runner.run(request, monitoring);
      String fault = each.fault().map(what -> what.label()).orElse("quiet");
      String name = "%s-%d-%s".formatted(tuning.scenario(), each.seed(), fault);
      for (Export.Form form : List.of(Export.Form.PROMTOOL, Export.Form.OPENMETRICS)) {
        Path file = folder.resolve(form.fileName(name));
        new Export(form, Optional.of(file)).write(monitoring, rules, name);
        console.err().println("%s: written to %s".formatted(each.what(), file));
      }
    }
  }
}
