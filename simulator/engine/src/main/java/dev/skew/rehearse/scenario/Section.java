package dev.skew.rehearse.scenario;

import java.util.List;
import java.util.stream.Stream;

/**
 * A system's top-level key in scenario files.
 *
 * @param defaults the settings where a file omits them; its class identifies the section
 * @param doc one sentence for the reference
 */
public record Section<T>(String key, Shape<T> shape, T defaults, String doc) {

  static List<Section<?>> all() {
    Stream<Section<?>> ofSystems =
        SystemSchema.all().stream().flatMap(each -> each.section().stream());
    return Stream.concat(
            ofSystems,
            Stream.of(
                HostTable.SECTION,
                MonitoringServers.SECTION,
                DraftFacts.SECTION,
                ComposeTable.SECTION,
                FaultModel.SECTION))
        .toList();
  }

  /** Whether a scenario differs here from the defaults of its model. */
  public boolean isSetIn(Scenario scenario) {
    Object given = scenario.machinery().section(defaults.getClass());
    Model model = scenario.model();
    return Stream.concat(
            Stream.<Object>of(defaults, model.machinery().section(defaults.getClass())),
            SystemSchema.all().stream().flatMap(each -> each.formerDefaults(model).stream()))
        .noneMatch(given::equals);
  }

  @SuppressWarnings("unchecked") // the defaults have the type of the section
  Field<Scenario, T> field() {
    return Field.of(
        key, shape, scenario -> (T) scenario.machinery().section(defaults.getClass()), doc);
  }
}
