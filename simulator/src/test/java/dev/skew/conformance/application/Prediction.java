package dev.skew.conformance.application;

import dev.skew.conformance.application.Outcome.Firing;
import dev.skew.observe.alert.AlertEpisode;
import dev.skew.observe.alert.RuleFile;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.simulation.TestScenarios;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Skew's side: the scenario, the profile and the rules of a stack, with a fault's timeline. */
final class Prediction {

  /** The workload of each scenario starts at 5 s. */
  private static final int BEGIN_SECOND = 5 + Fault.HEALTHY_SECONDS;

  private static final long SEED = 1;

  private Prediction() {}

  static SortedMap<String, Outcome> of(Stack stack, List<Fault> faults) throws Exception {
    SortedMap<String, Outcome> outcomes = new TreeMap<>();
    for (Fault fault : faults) {
      outcomes.put(fault.name(), predict(stack, fault, scenario(stack, fault)));
    }
    return outcomes;
  }

  /** Also saves the scenario for {@code skew run}. */
  static Scenario scenario(Stack stack, Fault fault) throws Exception {
    return scenario(stack, fault, UnaryOperator.identity());
  }

  /** The same for a variant of the stack's scenario. */
  static Scenario scenario(Stack stack, Fault fault, UnaryOperator<String> edit) throws Exception {
    StringBuilder text = new StringBuilder(edit.apply(read(stack, "scenario.yaml")));
    text.append("duration: " + (BEGIN_SECOND + Fault.OBSERVED_SECONDS) + "s\ntimeline:\n");
    for (Fault.Entry entry : fault.timeline()) {
      text.append(TestScenarios.entry(BEGIN_SECOND + entry.second(), entry.command()));
    }
    Files.writeString(
        Files.createDirectories(Stack.LOGS.resolve(stack + "/" + fault.name()))
            .resolve("scenario.yaml"),
        text);
    return ScenarioReader.read("scenario.yaml", text.toString())
        .withMonitoring(MonitoringProfile.read("profile.yml", read(stack, "profile.yml")));
  }

  /** The outcome of a scenario with the rules of a stack. */
  static Outcome predict(Stack stack, Fault fault, Scenario scenario) throws Exception {
    RuleFile rules =
        RuleFile.read("rules.yml", read(stack, "rules.yml"), scenario.monitoring().dialect());
    RunRequest request = RunRequest.of(scenario, SEED);
    Monitoring monitoring = new Monitoring(request, rules.groups());
    monitoring.restrictTo(List.of());
    new Simulation().run(request, monitoring);

    long beginMillis = monitoring.millisAt(0) + BEGIN_SECOND * 1000L;
    long endMillis = beginMillis + Fault.OBSERVED_SECONDS * 1000L;
    SortedMap<String, Firing> alerts = new TreeMap<>();
    for (AlertEpisode episode : monitoring.episodes()) {
      if (episode.firedAtMillis().isPresent()) {
        Firing firing =
            new Firing(
                Math.round((episode.firedAtMillis().getAsLong() - beginMillis) / 1000f),
                Math.round((episode.endedAtMillis().orElse(endMillis) - beginMillis) / 1000f));
        alerts.merge(episode.alertName(), firing, Firing::span);
      }
    }
    return new Outcome(fault.timeline().stream().map(Fault.Entry::command).toList(), alerts);
  }

  private static String read(Stack stack, String file) throws IOException {
    return Files.readString(stack.directory().resolve(file));
  }
}
