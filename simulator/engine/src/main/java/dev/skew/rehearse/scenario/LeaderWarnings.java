package dev.skew.rehearse.scenario;

import dev.skew.kernel.text.Problem;
import dev.skew.kernel.text.YamlValue;
import dev.skew.world.fault.FaultScript;
import dev.skew.world.fault.NodeSelector;
import dev.skew.world.fault.TimelineEntry;
import dev.skew.world.fault.nemesis.Feasibility;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says which system a selector such as {@code leader} means, if several have a leader. */
public final class LeaderWarnings {

  private final Names names;

  /** The roles that have a leader. A selector without a role means the first. */
  private final List<String> roles;

  private LeaderWarnings(Scenario scenario) {
    this.names = Names.of(scenario);
    Stream<SystemSchema> electing = SystemSchema.all().stream().filter(SystemSchema::electsLeader);
    Stream<SystemSchema> withPrimary =
        SystemSchema.all().stream()
            .filter(system -> system.hasLeader() && scenario.model().selectsPrimaries());
    this.roles =
        Stream.concat(electing, withPrimary)
            .map(SystemSchema::name)
            .distinct()
            .filter(role -> !names.withRole(role).isEmpty())
            .toList();
  }

  /** Whether a selector needs a role to tell the leaders of a scenario apart. */
  public static boolean needsRole(Scenario scenario) {
    return ModelFeature.EVIDENCE_FOR_RESULTS.isIn(scenario.model())
        && new LeaderWarnings(scenario).roles.size() > 1;
  }

  /** One warning for each ambiguous selector in a scenario or in the commands of its run. */
  public static List<String> ofRun(Scenario scenario, List<FaultScript> commands) {
    LeaderWarnings warnings = new LeaderWarnings(scenario);
    return Stream.of(
            scenario.commands().stream().map(TimelineEntry::script),
            scenario.remedies().stream().map(Remedy::act),
            commands.stream())
        .flatMap(scripts -> scripts.flatMap(warnings::of))
        .distinct()
        .toList();
  }

  /**
   * The warnings about the entries and remedies of a file, each at its place.
   *
   * @param text the source of the scenario
   */
  public static List<Problem> ofFile(String file, String text, Scenario scenario) {
    if (ofRun(scenario, List.of()).isEmpty()) {
      return List.of();
    }
    LeaderWarnings warnings = new LeaderWarnings(scenario);
    YamlValue root = YamlValue.ofValid(file, text);
    List<YamlValue> entries =
        root.itemsAt("timeline").stream()
            .filter(entry -> entry.at("fault") != null || entry.at("command") != null)
            .toList();
    List<FaultScript> commands = scenario.commands().stream().map(TimelineEntry::script).toList();
    List<FaultScript> remedies = scenario.remedies().stream().map(Remedy::act).toList();
    return Stream.concat(
            warnings.located(commands, entries, root).stream(),
            warnings.located(remedies, root.itemsAt("remedies"), root).stream())
        .toList();
  }

  /** A drill leaves out some of the written steps, so its warnings are about the whole file. */
  private List<Problem> located(
      List<FaultScript> scripts, List<YamlValue> written, YamlValue root) {
    List<Problem> problems = new ArrayList<>();
    for (int i = 0; i < scripts.size(); i++) {
      YamlValue place = written.size() == scripts.size() ? written.get(i) : root;
      of(scripts.get(i)).forEach(warning -> problems.add(place.problem(0, warning)));
    }
    return problems;
  }

  private Stream<String> of(FaultScript script) {
    return roles.size() < 2
        ? Stream.empty()
        : Feasibility.leadersWithoutRole(script, names).stream().distinct().map(this::describe);
  }

  private String describe(NodeSelector selector) {
    NodeSelector chosen = selector.withRole(roles.get(0));
    String others =
        roles.stream()
            .skip(1)
            .map(selector::withRole)
            .map(other -> other + " for " + other.inWords())
            .collect(Collectors.joining(", "));
    return "Several systems have a leader, and the selector %s chooses %s. Write %s, or %s to keep this choice."
        .formatted(selector, chosen.inWords(), others, chosen);
  }
}
