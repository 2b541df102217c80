package dev.skew.scenarios;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.simulation.TimedCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;

/** A line of a model's {@code trace-hashes.txt}: a run and the trace hash that it must give. */
record PinnedRun(String file, long seed, Length length, String hash, long events) {

  static final boolean SOAK = Boolean.getBoolean("skew.soak");

  private static final long PREFIX_NANOS = 6 * 3600 * SimTime.SECOND;

  /** How much of a scenario runs. */
  enum Length {
    FULL,
    /** The first six virtual hours. Longer scenarios run in full only in the soak profile. */
    PREFIX;

    static Length byDefault(Scenario scenario) {
      return scenario.duration().toNanos() > PREFIX_NANOS ? PREFIX : FULL;
    }

    Report run(Scenario scenario, long seed, List<TimedCommand> commands) {
      OptionalLong until = this == FULL ? OptionalLong.empty() : OptionalLong.of(PREFIX_NANOS);
      return new Simulation()
          .run(new RunRequest(scenario, seed, commands, until), RunListener.NONE);
    }
  }

  static PinnedRun of(String file, Length length, Report report) {
    return new PinnedRun(file, report.seed(), length, report.traceHash(), report.events());
  }

  static Path fileOf(Model model) {
    return Path.of("src/test/resources/models/" + model.number(), "trace-hashes.txt");
  }

  static List<PinnedRun> readAll(Model model) throws IOException {
    return Files.readAllLines(fileOf(model)).stream()
        .filter(line -> !line.startsWith("#"))
        .map(PinnedRun::parse)
        .toList();
  }

  static PinnedRun parse(String line) {
    String[] fields = line.split(" ", -1);
    Length length = Length.valueOf(fields[2].toUpperCase(Locale.ROOT));
    return new PinnedRun(
        fields[0], Long.parseLong(fields[1]), length, fields[3], Long.parseLong(fields[4]));
  }

  @Override
  public String toString() {
    return file
        + " "
        + seed
        + " "
        + length.name().toLowerCase(Locale.ROOT)
        + " "
        + hash
        + " "
        + events;
  }
}
