package dev.skew.system.postgres;

import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Deployment;
import dev.skew.rehearse.simulation.UnsimulatedSetting;
import dev.skew.system.postgres.engine.Parameter;
import dev.skew.system.postgres.fault.PostgresAction.AlterSystem;
import dev.skew.system.postgres.fault.PostgresAction.EditConfig;
import dev.skew.system.postgres.patroni.DynamicConfig;
import dev.skew.system.postgres.patroni.PatroniSettings;
import dev.skew.system.postgres.pooler.PoolerSettings;
import dev.skew.system.postgres.server.PostgresSettings;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.nemesis.FaultEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Finds the settings of the database that a run accepts and does not simulate. */
final class IgnoredSettings {

  private static final String SECTION = PostgresSettings.ROLE;
  private static final String NO_START_TIMEOUT =
      "Only 0 has an effect, because no start times out.";
  private static final String NO_PATRONI = "The servers run without Patroni.";

  private IgnoredSettings() {}

  /** Notes those of the scenario, and then those of each command. */
  static void watch(Deployment deployment, Cluster cluster) {
    deployment.noteUnsimulated(in(cluster.scenario()));
    cluster
        .trace()
        .on(
            FaultEvent.Injected.class,
            (atNanos, event) -> deployment.noteUnsimulated(in(event.command().fault())));
  }

  private static List<UnsimulatedSetting> in(Scenario scenario) {
    PostgresSettings settings = scenario.machinery().section(PostgresSettings.class);
    List<UnsimulatedSetting> found =
        new ArrayList<>(UnsimulatedSetting.versions(scenario, PostgresSettings.ROLE));
    settings.parameters().forEach((parameter, value) -> found.addAll(of(parameter, value)));
    if (PostgresSettings.hasPatroni(scenario)) {
      found.addAll(ofStartTimeout("primaryStartTimeout", settings.patroni().primaryStartTimeout()));
    } else {
      found.addAll(withoutPatroni(settings));
    }
    if (!settings.pgbouncer().enabled() && !settings.pgbouncer().equals(PoolerSettings.DEFAULT)) {
      found.add(new UnsimulatedSetting("pgbouncer", SECTION, "Set its key enabled to true."));
    }
    return found;
  }

  private static List<UnsimulatedSetting> withoutPatroni(PostgresSettings settings) {
    List<UnsimulatedSetting> found = new ArrayList<>();
    PatroniSettings patroni = settings.patroni();
    if (patroni.enabled()
        && !List.of(PatroniSettings.DEFAULT, PatroniSettings.MODEL_5).contains(patroni)) {
      String remedy = " Add nodes of role %s.".formatted(PostgresSettings.dcsRole());
      found.add(new UnsimulatedSetting("patroni", SECTION, NO_PATRONI + remedy));
    }
    if (settings.routing() == PostgresSettings.Routing.PROXY) {
      found.add(
          new UnsimulatedSetting(
              "routing", SECTION, NO_PATRONI + " Clients behave as with driver."));
    }
    return found;
  }

  private static List<UnsimulatedSetting> in(Fault command) {
    if (command instanceof AlterSystem set) {
      return set.value().map(value -> of(set.parameter(), value)).orElse(List.of());
    }
    if (command instanceof EditConfig edit) {
      return edit.changes().entrySet().stream()
          .filter(change -> !change.getValue().isEmpty())
          .flatMap(change -> ofDynamicConfig(change.getKey(), change.getValue()).stream())
          .toList();
    }
    return List.of();
  }

  private static List<UnsimulatedSetting> ofDynamicConfig(String path, String value) {
    if (path.startsWith(DynamicConfig.PARAMETERS)) {
      return of(Parameter.require(path.substring(DynamicConfig.PARAMETERS.length())), value);
    }
    return DynamicConfig.startTimeout(path, value)
        .map(timeout -> ofStartTimeout(path, timeout))
        .orElse(List.of());
  }

  private static List<UnsimulatedSetting> of(Parameter parameter, String value) {
    return parameter == Parameter.MAX_LOCKS_PER_TRANSACTION
            && !value.equals(parameter.defaultValue())
        ? List.of(
            new UnsimulatedSetting(parameter.label(), SECTION, "The lock table never fills up."))
        : List.of();
  }

  private static List<UnsimulatedSetting> ofStartTimeout(String name, Duration timeout) {
    return timeout.isZero() || timeout.equals(PatroniSettings.DEFAULT.primaryStartTimeout())
        ? List.of()
        : List.of(new UnsimulatedSetting(name, "Patroni", NO_START_TIMEOUT));
  }
}
