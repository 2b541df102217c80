package dev.skew.setup.draft;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.YamlText;
import dev.skew.kernel.text.YamlWriter;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.pager.Routing;
import dev.skew.project.Project;
import dev.skew.rehearse.adopt.Adoption;
import dev.skew.rehearse.adopt.AlertGroup;
import dev.skew.rehearse.assume.ComponentNames;
import dev.skew.rehearse.init.InitException;
import dev.skew.rehearse.init.Inventory;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.init.Platform;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.setup.metrics.Measurements;
import dev.skew.setup.metrics.Program;
import dev.skew.setup.metrics.Traffic;
import dev.skew.setup.read.Inputs;
import dev.skew.setup.read.MonitoringSources;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * The files that {@code skew init --from} writes. Both have been read back.
 *
 * @param isHealthy whether the users' requests succeed in a run until the fault
 */
public record Starter(String scenario, String profile, DraftGraph graph, boolean isHealthy) {

  public static final String SCENARIO_FILE = Project.SCENARIO_FILE;
  public static final String PROFILE_FILE = "profile.yml";

  public static final String CORRECTIONS_FILE = "corrections.txt";

  /** Where a project keeps the schema and, for the next draft, the files as they were drafted. */
  public static final String STATE_DIRECTORY = ".skew/";

  public static final String SCHEMA_FILE = STATE_DIRECTORY + "scenario.schema.json";
  private static final int MAX_LISTED_PREFIXES = 12;

  /**
   * Drafts the files, and adds to the notes what they assume and leave out.
   *
   * @param routing the team's, with the pagers that the corrections name
   * @throws InitException if the inputs are invalid or describe nothing
   */
  public static Starter draft(
      Inputs inputs,
      Measurements measurements,
      Corrections corrections,
      Optional<Routing> routing,
      SimulationRunner runner,
      Notes notes) {
    Inventory inventory = inputs.inventory(name -> corrections.kindOf(name).isPresent());
    UpstreamReplicas.merge(inventory, corrections, notes);
    measurements.explain(notes);
    if (inventory.components().isEmpty()) {
      MeasuredServices.describe(measurements, inventory, notes);
    }
    if (inventory.components().isEmpty() && measurements.isEmpty() && inputs.rules().isEmpty()) {
      throw new InitException(
          "the inputs have no workloads, rules or metrics; add the files that deploy your services");
    }
    Optional<Starter> planned =
        inventory.components().isEmpty() ? fromRules(inputs.rules(), notes) : Optional.empty();
    Starter bare =
        planned.orElseGet(() -> fromInventory(inventory, inputs, measurements, corrections, notes));
    measurements.unknownPrefixes().stream()
        .limit(MAX_LISTED_PREFIXES)
        .forEach(each -> notes.omit("Metrics without a signal, among them some or all of", each));
    Scenario scenario =
        requireValid(
            bare.scenario,
            bare.profile,
            "the draft would be invalid; correct the inputs, or name fewer:");
    String text = bare.scenario;
    if (planned.isEmpty()) {
      text = AnsweredSettings.write(text, scenario, corrections, bare.graph, notes);
      scenario =
          requireValid(text, bare.profile, "your answers make the draft invalid; change them:");
      askAboutMonitoring(bare, scenario, inputs.alerting().groups(), routing, corrections, notes);
    } else {
      corrections
          .answers()
          .forEach(each -> Decisions.askAboutUnused(each.name().text(), bare.graph, notes));
      CorrectedMetrics.rejectAll(corrections, notes);
    }
    boolean isHealthy = planned.isPresent() || isHealthy(scenario, runner, notes);
    YamlWriter head =
        new YamlWriter().comment("Drafted by skew init from " + inputs.summary() + ".");
    YamlWriter end = new YamlWriter();
    notes.writeTo(end);
    return new Starter(
        "# yaml-language-server: $schema=%s\n%s# Its assumptions are listed at the end.\n\n%s\n%s"
            .formatted(SCHEMA_FILE, head, text, end),
        head
            + YamlText.comment("What the metrics of " + SCENARIO_FILE + " are called.")
            + "\n"
            + bare.profile,
        bare.graph,
        isHealthy);
  }

  private static void askAboutMonitoring(
      Starter draft,
      Scenario scenario,
      List<RuleGroup> rules,
      Optional<Routing> routing,
      Corrections corrections,
      Notes notes) {
    if (AlertingConfig.of(rules).alerts().isEmpty()) {
      return;
    }
    MonitoringProfile profile;
    try {
      profile = MonitoringProfile.read(PROFILE_FILE, draft.profile);
    } catch (BadFileException e) {
      throw new IllegalStateException("the profile has been read before", e);
    }
    Map<String, String> ownNames = new HashMap<>(); // never iterated
    draft.graph.parts().forEach(each -> ownNames.put(each.name(), each.ownName()));
    Adoption adoption = Adoption.onSystem(rules, List.of(), scenario.withMonitoring(profile), true);
    new MonitoringQuestions(adoption, routing, name -> ownNames.getOrDefault(name, name), notes)
        .ask(corrections);
  }

  /** Runs it until its fault. */
  private static boolean isHealthy(Scenario scenario, SimulationRunner runner, Notes notes) {
    long end = scenario.timeline().get(0).window().from().toNanos();
    Scenario quiet = scenario.withTimeline(List.of()).withExpect(scenario.expect().subList(0, 1));
    Report.ExpectationResult result =
        runner
            .run(new RunRequest(quiet, 1, List.of(), OptionalLong.of(end)), RunListener.NONE)
            .expectations()
            .get(0);
    if (!result.met()) {
      notes.report(
          "The draft is not healthy before any fault: %s, but %s. skew run shows what fails."
              .formatted(result.what(), result.detail()));
    }
    return result.met();
  }

  private static Optional<Starter> fromRules(List<RuleGroup> rules, Notes notes) {
    if (rules.isEmpty()) {
      return Optional.empty();
    }
    Adoption adoption = Adoption.of(rules, MonitoringProfile.DEFAULT);
    return adoption.groups().stream()
        .findFirst()
        .flatMap(
            group ->
                PlanDraft.scenario(rules, group, notes)
                    .map(
                        scenario -> {
                          if (!group.name().isEmpty()) {
                            notes.assume(
                                "The profile has the names of the largest group of rules",
                                group.name());
                          }
                          explain(adoption, List.of(group.name()), notes);
                          String profile = adoption.profileText(group);
                          return new Starter(
                              scenario,
                              profile.isBlank() ? "metrics: []\n" : profile,
                              DraftGraph.EMPTY,
                              /* isHealthy= */ true);
                        }));
  }

  private static Starter fromInventory(
      Inventory inventory,
      Inputs inputs,
      Measurements measurements,
      Corrections corrections,
      Notes notes) {
    Nodes nodes = new Nodes(inventory, corrections, notes);
    Dependencies stated = new Dependencies(inventory, nodes, notes);
    Map<Node, Traffic> traffic =
        new MeasuredCalls(inventory, nodes, stated.outside(), notes).apply(measurements.calls());
    MeasuredServices.matchRedis(measurements, nodes);
    nodes.addCorrected();
    CorrectedCalls corrected = new CorrectedCalls(corrections, nodes);
    List<Node> order = connect(inventory, inputs, stated, nodes, corrected, notes);
    Node main = order.get(0).calls().get(0).to;
    List<Node> applications = nodes.with(Node.Role.APPLICATION);
    Map<Node, Program> programs = MeasuredServices.match(measurements, applications, main, notes);
    MeasuredServices.chooseRuntimes(measurements, applications, programs, notes);

    programs.forEach((node, program) -> traffic.put(node, program.traffic().orElseThrow()));
    List<String> zones =
        new Zones(order, measurements, inputs.platform(), notes).choose(corrections.zones());
    Load load = new Load(order, traffic, corrections.rate(), notes);

    ProfileFile profile = new ProfileFile(notes);
    Map<Node, Program> scraped = MeasuredServices.withWorkers(measurements, applications, programs);
    profile.add(measurements, scraped);
    MonitoringSources sources = inputs.monitoring();
    MonitoringDraft monitoring = new MonitoringDraft(sources, inventory, nodes, notes);
    monitoring.addTo(profile);
    Optional<Adoption> adoption =
        Optional.of(inputs.rules())
            .filter(rules -> !rules.isEmpty())
            .map(rules -> Adoption.of(rules, profile.metricsOnly()));
    List<AlertGroup> groups = adoption.map(each -> groupsOf(each, order, notes)).orElse(List.of());
    List<Platform.Hosted> hosted = hosted(order, load);
    String namespace = namespace(programs.values(), groups);
    Optional<Platform.Layout> layout =
        inputs
            .platform()
            .filter(each -> !hosted.isEmpty())
            .map(each -> each.layOut(hosted, namespace, zones, notes));
    inputs.throwIfInvalid();
    layout.ifPresent(each -> profile.extend(each.profile()));
    for (AlertGroup group : groups) {
      Node named = namedBy(group, order).orElse(main);
      profile.adopt(adoption.orElseThrow().profileText(group), order, named);
    }
    nameRoutesAndQueues(profile, nodes, scraped);
    monitoring.settleExporters(profile, adoption);
    new CorrectedMetrics(profile, nodes, adoption, notes).apply(corrections);
    monitoring.placeNodeExporters(profile, zones);
    Map<String, Object> places =
        new MonitoringPlaces(inventory, inputs.platform(), zones).settings(notes);
    DraftGraph graph = DraftGraph.of(order, nodes, corrections, inputs::relative);
    askAboutUnusedCorrections(nodes, corrected, graph, notes);
    ScenarioText text = new ScenarioText(order, nodes, load, monitoring, notes);
    String scenario = text.write(layout, zones, places, inventory);
    return new Starter(scenario, profile.text(), graph, /* isHealthy= */ true);
  }

  private static void nameRoutesAndQueues(
      ProfileFile profile, Nodes nodes, Map<Node, Program> scraped) {
    nodes.with(Node.Role.INGRESS).forEach(profile::nameRoutes);
    scraped.forEach((node, each) -> profile.nameQueue(node, each, nodes.with(Node.Role.QUEUE)));
  }

  private static void askAboutUnusedCorrections(
      Nodes nodes, CorrectedCalls corrected, DraftGraph graph, Notes notes) {
    nodes.unused().forEach(each -> Decisions.askAboutUnused(each, graph, notes));
    corrected.askAboutUnused(graph, notes);
  }

  /** The first that metrics or rules name; otherwise empty. */
  private static String namespace(Collection<Program> programs, List<AlertGroup> groups) {
    return Stream.concat(
            programs.stream().flatMap(each -> each.namespaces().stream()),
            groups.stream().filter(Starter::isNamespace).map(AlertGroup::name))
        .findFirst()
        .orElse("");
  }

  private static List<Platform.Hosted> hosted(List<Node> order, Load load) {
    return order.stream()
        .filter(Node::isHosted)
        .map(
            each ->
                new Platform.Hosted(
                    each.component.withReplicas(each.instances()),
                    each.name,
                    each.addresses,
                    load.busyCores(each)))
        .toList();
  }

  /**
   * The service with the longest name that the name of a group has, as {@code shop-api} has {@code
   * api}.
   */
  private static Optional<Node> namedBy(AlertGroup group, List<Node> order) {
    return order.stream()
        .filter(
            each ->
                each.name.equals(group.name())
                    || (each.role() == Node.Role.APPLICATION
                        && !isNamespace(group)
                        && ("-" + ComponentNames.plain(group.name()) + "-")
                            .contains("-" + each.name + "-")))
        .max(Comparator.comparingInt(each -> each.name.length()));
  }

  /** All nodes, each before those that it calls, starting with an ingress. */
  private static List<Node> connect(
      Inventory inventory,
      Inputs inputs,
      Dependencies stated,
      Nodes nodes,
      CorrectedCalls corrected,
      Notes notes) {
    nodes.resize();
    nodes.completeSystems();
    corrected.apply();
    List<Node> ingresses =
        new FrontEnds(nodes, inputs.monitoring().probedHosts(), notes)
            .find(inventory, stated, corrected);
    nodes.resize();
    return CallTree.build(ingresses, nodes, corrected, notes);
  }

  private static boolean isNamespace(AlertGroup group) {
    return group.names().stream()
        .anyMatch(each -> each.endsWith("namespace=\"" + group.name() + "\""));
  }

  /** The groups that are named after a service or its namespace, or else the largest. */
  private static List<AlertGroup> groupsOf(Adoption adoption, List<Node> order, Notes notes) {
    List<String> names =
        order.stream()
            .flatMap(each -> Stream.of(each.name, each.component.namespace()))
            .filter(name -> !name.isEmpty())
            .toList();
    List<AlertGroup> all = adoption.groups();
    List<AlertGroup> own =
        all.stream()
            .filter(each -> names.contains(each.name()) || namedBy(each, order).isPresent())
            .toList();
    List<AlertGroup> chosen = own.isEmpty() ? all.stream().limit(1).toList() : own;
    explain(adoption, chosen.stream().map(AlertGroup::name).toList(), notes);
    return chosen;
  }

  private static void explain(Adoption adoption, List<String> chosen, Notes notes) {
    for (AlertGroup group : adoption.groups()) {
      if (group.name().isEmpty() || chosen.contains(group.name())) {
        group.alerts().stream()
            .flatMap(each -> each.assumed().stream())
            .forEach(
                each ->
                    notes.assume(
                        "Bindings that only a name and its use support; review them, and remove assumed",
                        "%s (%s)".formatted(each.metric(), each.reason())));
      } else {
        notes.omit("The names that other groups of rules select", group.name());
      }
    }
    long untested =
        adoption.alerts().stream().filter(each -> !each.coverage().isTestable()).count();
    if (untested > 0) {
      notes.omit(
          "The series of %d of the %d alerts and queries; skew check explains why"
              .formatted(untested, adoption.alerts().size()));
    }
  }

  /**
   * Reads the texts of a scenario and its profile.
   *
   * @param remedy the first line of the error
   * @throws InitException if either is invalid
   */
  public static Scenario requireValid(String scenario, String profile, String remedy) {
    try {
      MonitoringProfile.read(PROFILE_FILE, profile);
      return ScenarioReader.read(SCENARIO_FILE, scenario);
    } catch (ScenarioException | BadFileException e) {
      throw new InitException(
          Stream.concat(Stream.of(remedy), String.valueOf(e.getMessage()).lines().limit(10))
              .toList());
    }
  }
}
