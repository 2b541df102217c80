package dev.skew.rehearse.tune;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.alerts.advice.Tuner;
import dev.skew.alerts.advice.Tuning;
import dev.skew.alerts.advice.Tuning.RuleTuning;
import dev.skew.alerts.advice.Tuning.Seeds;
import dev.skew.alerts.trial.Experiment;
import dev.skew.alerts.trial.RoutineRates;
import dev.skew.alerts.trial.TuningTrial;
import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.AlertState;
import dev.skew.observe.alert.AlertTransition;
import dev.skew.observe.alert.Replays;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.pager.Routing;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.tune.rule.RuleSet;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/** Inputs and a driver for tests of the tuning engine. */
public final class Tunings {

  private Tunings() {}

  public static String text(String file) {
    try (InputStream in = Tunings.class.getResourceAsStream("/alert-cases/" + file)) {
      return new String(Objects.requireNonNull(in, file).readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public static Scenario scenario(String file) {
    return parse(text(file));
  }

  /** Three idle etcd members with the given timeline entries. */
  public static Scenario etcd(String... timeline) {
    return parse(
        "{name: small, duration: 9m, topology: {nodes: [{role: etcd, count: 3}]}, timeline: [%s]}"
            .formatted(String.join(",", timeline)));
  }

  public static Scenario parse(String text) {
    try {
      return ScenarioReader.read("scenario.yaml", text);
    } catch (ScenarioException e) {
      throw new AssertionError(e);
    }
  }

  public static RuleSet ruleSet(String... rules) {
    return read(
        "groups: [{name: g, interval: 15s, rules: [%s]}]".formatted(String.join(",", rules)),
        Routing.usual());
  }

  public static RuleSet read(String text, Routing routing) {
    try {
      return RuleSet.of(RuleFile.read("rules.yml", text, RuleFile.Dialect.DEFAULT), routing);
    } catch (BadFileException e) {
      throw new AssertionError(e);
    }
  }

  public static Tuner.Setup setup(RuleSet ruleSet, Scenario scenario, int seeds) {
    return Tuner.Setup.of(ruleSet, List.of(Experiment.byClass(scenario)), Seeds.of(1, seeds));
  }

  public static Tuning tune(Tuner.Setup setup, String rates) {
    return tune(setup.rates(RoutineRates.parse(rates)));
  }

  public static Tuning tune(Tuner.Setup setup) {
    Tuner tuner = new Tuner(new Simulation(), setup);
    for (List<TuningTrial> batch = tuner.next(); !batch.isEmpty(); batch = tuner.next()) {
      batch.forEach(trial -> tuner.add(tuner.run(trial)));
    }
    return tuner.tuning();
  }

  public static Rule.Alerting recommended(RuleTuning rule) {
    assertThat(rule.advice()).as("%s: %s", rule.name(), rule.notes()).isPresent();
    return rule.advice().orElseThrow().variant().rule();
  }

  /** The names of the alerts that fire in a run. */
  public static List<String> fired(
      List<Rule> rules, long intervalMillis, Scenario scenario, long seed) {
    RunRequest request = RunRequest.of(scenario, seed);
    Monitoring monitoring = new Monitoring(request, List.of());
    long nanos = new Simulation().run(request, monitoring).virtualNanos();
    List<RuleGroup> groups = List.of(new RuleGroup("rules.yml", "g", intervalMillis, 0, 0, rules));
    return Replays.run(
            groups, monitoring.hindsight(), monitoring.millisAt(0), monitoring.millisAt(nanos))
        .stream()
        .filter(each -> each.to() == AlertState.FIRING)
        .map(AlertTransition::alertName)
        .toList();
  }
}
