package dev.skew.rehearse.scenario;

import static dev.skew.rehearse.scenario.RetentionSettings.UNLIMITED;

import dev.skew.kernel.TraceHashing;
import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.alert.RulePack;
import dev.skew.observe.alert.RuleSource;
import dev.skew.observe.pager.Routing;
import dev.skew.rehearse.catalog.Catalog;
import dev.skew.rehearse.catalog.EntryKind;
import dev.skew.rehearse.scenario.Scenario.Machinery;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The versions of the simulation model, each with its built-in files and default settings.
 *
 * <p>A released model is frozen: the same scenario, seed and commands give the same trace hash in
 * every later version of Skew. To change behavior, add a {@link ModelFeature}, or add a setting and
 * give it its former value in the rows of the frozen models or in {@link
 * SystemSchema#formerDefaults}. Other code never compares versions. The predicates of this class
 * are described with their features.
 */
public enum Model {
  V1(1, TraceHashing.RELEASED_TEXT, "/models/1/", "/models/2/", machineryOfModel1()),
  V2(2, TraceHashing.CODES, "/models/2/", "/models/2/", machineryOfModel2()),
  V3(3, TraceHashing.CODES, "/models/3/", "/models/3/", currentMachinery()),
  V4(4, TraceHashing.CODES, "/models/4/", "/models/4/", currentMachinery()),
  V5(5, TraceHashing.CODES, "/models/5/", "/models/5/", currentMachinery()),
  V6(6, TraceHashing.CODES, "/models/6/", "/models/6/", currentMachinery()),
  V7(7, TraceHashing.CODES, "/", "/", currentMachinery());

  /** The model of new runs, and the only one that may still change. */
  public static final Model DEFAULT = V7;

  /** The model of stored data that names none. */
  public static final Model UNVERSIONED = V1;

  /** Parsed on first use. */
  private static final Map<Model, List<RuleGroup>> RULES = new ConcurrentHashMap<>();

  private final int number;
  private final TraceHashing hashing;
  private final String ruleRoot;
  private final String trainingDirectory;

  @SuppressWarnings("ImmutableEnumChecker") // records of unmodifiable lists
  private final Machinery machinery;

  Model(
      int number,
      TraceHashing hashing,
      String ruleRoot,
      String trainingDirectory,
      Machinery machinery) {
    this.number = number;
    this.hashing = hashing;
    this.ruleRoot = ruleRoot;
    this.trainingDirectory = trainingDirectory;
    this.machinery = machinery;
  }

  /** The sections in a model's row take precedence over those that the systems supply. */
  private static Machinery machineryOfModel1() {
    return new Machinery(
        ClockSettings.MODEL_1,
        LinkSettings.DEFAULT,
        NodeSettings.MODEL_1,
        new RetentionSettings(1 << 20, UNLIMITED, UNLIMITED, UNLIMITED),
        List.of(
            ConsensusSettings.MODEL_1,
            StoreSettings.MODEL_1,
            ReplicationSettings.MODEL_1,
            HostSettings.MODEL_1));
  }

  private static Machinery machineryOfModel2() {
    return new Machinery(
        ClockSettings.DEFAULT,
        LinkSettings.DEFAULT,
        NodeSettings.DEFAULT,
        RetentionSettings.DEFAULT,
        List.of(ConsensusSettings.MODEL_2, ReplicationSettings.MODEL_2));
  }

  private static Machinery currentMachinery() {
    return new Machinery(
        ClockSettings.DEFAULT,
        LinkSettings.DEFAULT,
        NodeSettings.DEFAULT,
        RetentionSettings.DEFAULT,
        List.of());
  }

  /**
   * Finds a model by its number.
   *
   * @throws IllegalArgumentException if this version of Skew does not have it
   */
  public static Model of(long number) {
    for (Model model : values()) {
      if (model.number == number) {
        return model;
      }
    }
    throw new IllegalArgumentException(
        "unknown model %d: this version of Skew has models 1 to %d%s"
            .formatted(number, DEFAULT.number, number > 0 ? "; use one of them or upgrade" : ""));
  }

  /** The number that files, flags and the HTTP API use. */
  public int number() {
    return number;
  }

  /** How messages in trace events enter the trace hash. */
  public TraceHashing hashing() {
    return hashing;
  }

  public boolean hasDynamicDiscovery() {
    return ModelFeature.DYNAMIC_DISCOVERY.isIn(this);
  }

  /**
   * Whether a job keeps the targets of removed servers, unless the monitoring profile overrides it.
   */
  public boolean hasStaticTargets(ScrapeJob job) {
    return ModelFeature.STATIC_TARGETS.isIn(this) && job.label().equals("etcd");
  }

  public boolean hasKubeStateMetrics() {
    return ModelFeature.KUBE_STATE_METRICS.isIn(this);
  }

  public boolean hasApplicationMetrics() {
    return ModelFeature.APPLICATION_METRICS.isIn(this);
  }

  public boolean hasApplicationLogs() {
    return ModelFeature.APPLICATION_LOGS.isIn(this);
  }

  public boolean reservesFirstHandle() {
    return ModelFeature.RESERVED_FIRST_HANDLE.isIn(this);
  }

  public boolean showsRollouts() {
    return ModelFeature.VISIBLE_ROLLOUTS.isIn(this);
  }

  public boolean wipeEndsCorruption() {
    return ModelFeature.WIPE_ENDS_CORRUPTION.isIn(this);
  }

  public boolean scoresOutcomes() {
    return ModelFeature.OUTCOME_SCORING.isIn(this);
  }

  public boolean scoresMistakes() {
    return ModelFeature.MISTAKE_SCORING.isIn(this);
  }

  public boolean scoresJudgment() {
    return ModelFeature.JUDGMENT_SCORING.isIn(this);
  }

  public boolean hidesCauses() {
    return ModelFeature.HIDDEN_CAUSES.isIn(this);
  }

  public boolean sharesSelections() {
    return ModelFeature.SHARED_SELECTIONS.isIn(this);
  }

  public boolean selectsPrimaries() {
    return ModelFeature.PRIMARY_AS_LEADER.isIn(this);
  }

  public boolean estimatesOutages() {
    return ModelFeature.ESTIMATED_OUTAGES.isIn(this);
  }

  /** The routing of runs that have no Alertmanager configuration. */
  public Routing routing() {
    return ModelFeature.CRITICAL_PAGES.isIn(this) ? Routing.usual() : Routing.pageSeverityOnly();
  }

  /** The class path directory that holds its {@code runbooks} and {@code course}. */
  public String trainingDirectory() {
    return trainingDirectory;
  }

  /** The settings that apply where a scenario file gives none. */
  Machinery machinery() {
    return machinery;
  }

  /** The built-in alert rules. They trigger auto-remediation, so they affect the trace. */
  public List<RuleGroup> rules() {
    return RULES.computeIfAbsent(
        this, model -> model.parseRules(text -> text, RuleFile.Dialect.DEFAULT));
  }

  /** The files of its built-in rules, including those of systems from other jars. */
  public List<RuleSource> ruleFiles() {
    return ruleEntries().map(entry -> new RuleSource(entry.fileName(), entry.text())).toList();
  }

  /** The text of one of its {@linkplain #ruleFiles rule files}, by its name without a suffix. */
  public Optional<String> ruleFile(String name) {
    return ruleEntries()
        .filter(entry -> entry.name().equals(name))
        .findFirst()
        .map(Catalog.Entry::text);
  }

  private Stream<Catalog.Entry> ruleEntries() {
    return Catalog.onClassPath(ruleRoot).list(EntryKind.RULES).stream()
        .filter(entry -> !entry.fileName().equals(RulePack.AS_PRINTED.fileName()));
  }

  /** The {@linkplain #ruleFiles rule files} of this model that {@link RulePack} names. */
  public List<RulePack> rulePacks() {
    List<String> names = ruleFiles().stream().map(RuleSource::name).toList();
    return Stream.of(RulePack.values()).filter(pack -> names.contains(pack.fileName())).toList();
  }

  List<RuleGroup> parseRules(UnaryOperator<String> adapt, RuleFile.Dialect dialect) {
    List<RuleGroup> groups = new ArrayList<>();
    for (RuleSource file : ruleFiles()) {
      try {
        groups.addAll(RuleFile.read(file.name(), adapt.apply(file.text()), dialect).groups());
      } catch (BadFileException e) {
        throw new IllegalStateException("invalid built-in rule file: " + e.getMessage(), e);
      }
    }
    return List.copyOf(groups);
  }

  /** The text of one of the {@linkplain #rulePacks built-in} rule files. */
  public String ruleText(RulePack pack) {
    return pack.text(ruleRoot + EntryKind.RULES.directory());
  }
}
