package dev.skew.alerts.reproduce;

import dev.skew.alerts.report.TuneReport;
import dev.skew.alerts.tuning.Tuning;
import dev.skew.map.trial.TuningTrial;
import dev.skew.observe.exposition.OpenMetricsDump;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.runs.file.OutputFile;
import dev.skew.runs.input.FileParser;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A missed fault or a false positive as a promtool test and an OpenMetrics file, which reproduce it
 * without Skew.
 *
 * @param name the name of its files, without an extension
 * @param trial its run, under the names that the rules select
 */
public record MistakeExport(String name, String description, TuningTrial trial) {

  /** Where the files go. It decides how a test refers to the rule files. */
  public interface Destination {
    void write(String fileName, OutputFile.Contents contents);

    /** Writes a promtool test of the rules on a finished run. */
    void writeTest(String fileName, String testName, Monitoring run);
  }

  /** A fault or a routine event of one scenario. */
  private record Occasion(String scenario, String label) {}

  /** The first mistake for each fault and each routine event. */
  public static List<MistakeExport> allOf(TuneReport report) {
    Set<Occasion> seen = new HashSet<>(); // never iterated
    Set<String> names = new HashSet<>(); // never iterated
    List<MistakeExport> all = new ArrayList<>();
    for (Tuning.DetectionError mistake : report.tuning().detectionErrors()) {
      Occasion occasion = new Occasion(mistake.trial().scenario().name(), mistake.trial().label());
      if (seen.add(occasion)) {
        String stem =
            "%s-%d-%s"
                .formatted(
                    occasion.scenario(),
                    mistake.seed(),
                    occasion.label().replaceAll("[^\\w-]+", "-"));
        // Two labels may differ only in characters that a file name leaves out.
        String name = stem;
        for (int suffix = 2; !names.add(name); suffix++) {
          name = stem + "-" + suffix;
        }
        all.add(new MistakeExport(name, mistake.description(), withAdoptedNames(mistake, report)));
      }
    }
    return all;
  }

  private static TuningTrial withAdoptedNames(Tuning.DetectionError mistake, TuneReport report) {
    Optional<String> profile =
        report.plan().flatMap(plan -> mistake.profile(plan, report.tuning()));
    if (profile.isEmpty()) {
      return mistake.trial();
    }
    return FileParser.parseInput(
        () -> mistake.trial().withProfile(MonitoringProfile.read("profile.yml", profile.get())));
  }

  public String testFile() {
    return name + ".tests.yml";
  }

  public String seriesFile() {
    return name + ".om";
  }

  /** Repeats the run, because a tuning keeps only the series that its rules read. */
  public void writeTo(Destination destination, SimulationRunner runner) {
    Monitoring monitoring = trial.monitoring();
    runner.run(trial.request(), monitoring);
    destination.writeTest(testFile(), name, monitoring);
    destination.write(seriesFile(), out -> OpenMetricsDump.write(monitoring.series(), out));
  }
}
