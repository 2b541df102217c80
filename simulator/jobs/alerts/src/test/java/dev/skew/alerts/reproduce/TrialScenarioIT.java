package dev.skew.alerts.reproduce;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.alerts.tuning.Tuner;
import dev.skew.kernel.text.BadFileException;
import dev.skew.map.plan.TuningSetup;
import dev.skew.map.trial.Experiment;
import dev.skew.map.trial.RunSources;
import dev.skew.map.trial.Seeds;
import dev.skew.map.trial.TuningTrial;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.pager.Routing;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.tune.rule.RuleSet;
import dev.skew.runs.job.RunCache;
import dev.skew.testkit.Checkout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TrialScenarioIT {

  @Test
  void everyFaultRunOfTheCatalogCanBeWritten() throws Exception {
    try (Stream<Path> files = Files.list(Checkout.path("scenarios"))) {
      for (Path file : files.filter(each -> each.toString().endsWith(".yaml")).toList()) {
        String text = Files.readString(file);
        Experiment experiment = Experiment.byClass(ScenarioReader.read(file.toString(), text));
        if (!experiment.faults().isEmpty()) {
          assertWritten(text, tuner(experiment).next().get(0));
        }
      }
    }
  }

  @Test
  void everyRoutineRunCanBeWritten() throws Exception {
    String text =
        """
        name: mixed
        duration: 1m
        topology:
          nodes: [{ role: etcd, count: 3 }, { role: store, count: 3 }, { role: mysql, count: 2 }, { role: client, count: 1 }]
        workloads: [{ name: load, target: store, open: { rate: 1/s, sessions: 1 }, mix: { write: 1 }, stop: 50s }]
        timeline:
          - { at: 5s, every: 20s, fault: chaos node restart --nodes follower --down 2s, benign: true }
          - { at: [10s, 20s], fault: chaos node crash --nodes leader }
        """;
    Tuner tuner = tuner(Experiment.byClass(ScenarioReader.read("mixed", text)));
    tuner.next().forEach(trial -> tuner.add(tuner.run(trial)));

    assertThat(tuner.next())
        .extracting(TuningTrial::label)
        .contains("rolling-restart", "pause", "traffic-swing");
    for (TuningTrial trial : tuner.next()) {
      assertWritten(text, trial);
    }
  }

  private static Tuner tuner(Experiment experiment) throws BadFileException {
    RuleFile rules =
        RuleFile.read(
            "rules",
            "groups: [{name: g, rules: [{alert: A, expr: up == 0}]}]",
            RuleFile.Dialect.DEFAULT);
    return new Tuner(
        RunSources.of(new Simulation(), RunCache.NONE),
        TuningSetup.of(RuleSet.of(rules, Routing.usual()), List.of(experiment), Seeds.of(1, 2)),
        Optional.empty());
  }

  private static void assertWritten(String base, TuningTrial trial) throws ScenarioException {
    Optional<String> text = TrialScenario.text(base, trial.scenario());
    assertThat(text).as("%s in %s", trial.label(), trial.scenario().name()).isPresent();
    Scenario written = ScenarioReader.read("written", text.get());

    assertThat(written.duration()).isEqualTo(trial.scenario().duration());
    assertThat(written.expect()).isEqualTo(trial.scenario().expect());
    assertThat(written.remedies()).isEmpty();
    assertThat(timeline(written)).isEqualTo(timeline(trial.scenario()));
  }

  private static List<?> timeline(Scenario scenario) {
    return scenario.timeline().stream()
        .map(each -> List.of(each.id(), each.window(), each.script()))
        .toList();
  }
}
