package dev.skew.system.kubernetes.api;

import dev.skew.rehearse.init.InitSupport;
import dev.skew.rehearse.simulation.UnsimulatedSetting;
import dev.skew.world.plugin.Plugins;
import java.util.List;
import java.util.stream.Stream;

/** Finds the fields of a manifest that are simulated, but not with the value that they have. */
final class IgnoredValues {

  private static final String ONLY_SLEEP = "A hook has an effect only if it sleeps.";
  private static final String ONLY_SETTINGS = "A program reads only the variables of its settings.";

  private IgnoredValues() {}

  static Stream<UnsimulatedSetting> of(ObjectKey object, Fields manifest) {
    if (object.kind() == ObjectKind.CONFIG_MAP) {
      return unread("data", object, manifest.at("data").map().keySet().stream());
    }
    List<Fields> containers = containersOf(object, manifest);
    Stream<UnsimulatedSetting> hooks =
        containers.stream()
            .map(container -> container.at("lifecycle", "preStop"))
            .filter(hook -> hook.isPresent() && Container.preStopNanos(hook) == 0)
            .map(hook -> new UnsimulatedSetting("preStop", object.toString(), ONLY_SLEEP));
    // A variable from another object keeps its container from starting if it is missing there.
    Stream<String> literals =
        containers.stream()
            .flatMap(container -> container.at("env").items().stream())
            .filter(variable -> !variable.at("valueFrom").isPresent())
            .map(variable -> variable.at("name").text());
    return Stream.concat(hooks, unread("env", object, literals));
  }

  private static List<Fields> containersOf(ObjectKey object, Fields manifest) {
    if (object.kind() == ObjectKind.POD) {
      return manifest.at("spec", "containers").items();
    }
    Fields owner =
        object.kind() == ObjectKind.CRON_JOB ? manifest.at("spec", "jobTemplate") : manifest;
    return owner.at("spec", "template", "spec", "containers").items();
  }

  private static Stream<UnsimulatedSetting> unread(
      String field, ObjectKey object, Stream<String> variables) {
    List<InitSupport> systems = Plugins.of(InitSupport.class);
    return variables
        .filter(name -> systems.stream().noneMatch(each -> each.readsVariable(name)))
        .map(
            name ->
                new UnsimulatedSetting(field, "%s (%s)".formatted(object, name), ONLY_SETTINGS));
  }
}
