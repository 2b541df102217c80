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
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The versions of the simulation model, and the only table of their differences.
 *
 * <p>A released model is frozen: the same scenario, seed and commands give the same trace hash in
 * every later version of Skew. To change behavior, add a setting and give it its former value in
 * the rows of the frozen models. Other code reads settings and never compares versions.
 */
public enum Model {
  V1(1, TraceHashing.RELEASED_TEXT, "/models/1/", machineryOfModel1()),
  V2(2, TraceHashing.CODES, "/models/2/", machineryOfModel2()),
  V3(3, TraceHashing.CODES, "/", currentMachinery());

  /** The model of new runs, and the only one that may still change. */
  public static final Model DEFAULT = V3;

  /** The model of stored data that names none. */
  public static final Model UNVERSIONED = V1;

  private final int number;
  private final TraceHashing hashing;
  private final String ruleRoot;

  @SuppressWarnings("ImmutableEnumChecker") // records of unmodifiable lists
  private final Machinery machinery;

  Model(int number, TraceHashing hashing, String ruleRoot, Machinery machinery) {
    this.number = number;
    this.hashing = hashing;
    this.ruleRoot = ruleRoot;
    this.machinery = machinery;
  }

  /** A frozen model lists the sections whose defaults have changed since. */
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

  /** Whether service discovery follows membership changes, or keeps the initial targets. */
  public boolean hasDynamicDiscovery() {
    return switch (this) {
      case V1 -> false;
      case V2, V3 -> true;
    };
  }

  /**
   * Whether a job keeps the targets of removed servers, unless the monitoring profile overrides it.
   */
  public boolean hasStaticTargets(ScrapeJob job) {
    return switch (this) {
      case V1, V2 -> false;
      case V3 -> job.label().equals("etcd");
    };
  }

  /** Whether kube-state-metrics is a scrape target, unless the monitoring profile drops it. */
  public boolean hasKubeStateMetrics() {
    return switch (this) {
      case V1 -> false;
      case V2, V3 -> true;
    };
  }

  /** Whether services export all default presets, and callers the outcomes of their requests. */
  public boolean hasApplicationMetrics() {
    return switch (this) {
      case V1, V2 -> false;
      case V3 -> true;
    };
  }

  /**
   * Whether the trace has the log lines of an application: those of a release, of a changed
   * setting, and of the errors of a release that fails requests.
   */
  public boolean hasApplicationLogs() {
    return switch (this) {
      case V1, V2 -> false;
      case V3 -> true;
    };
  }

  /**
   * Whether no event has the handle 0. Otherwise, canceling a timer that was never set, as etcd
   * does at its first linearizable read, cancels the first event of the run if that is still
   * pending.
   */
  public boolean reservesFirstHandle() {
    return switch (this) {
      case V1, V2 -> false;
      case V3 -> true;
    };
  }

  /** Whether a service that changes its version or variables in place appears as a new pod. */
  public boolean showsRollouts() {
    return switch (this) {
      case V1, V2 -> false;
      case V3 -> true;
    };
  }

  /** Whether deleting the data of a store node ends its false responses, as a new volume does. */
  public boolean wipeEndsCorruption() {
    return switch (this) {
      case V1, V2 -> false;
      case V3 -> true;
    };
  }

  /** Whether drills are scored by the state of the cluster, and run until they are resolved. */
  public boolean scoresOutcomes() {
    return switch (this) {
      case V1 -> false;
      case V2, V3 -> true;
    };
  }

  /** Whether an operator's change in the timeline can be the fault of a drill. */
  public boolean scoresMistakes() {
    return switch (this) {
      case V1, V2 -> false;
      case V3 -> true;
    };
  }

  /**
   * Whether course drills are scored from the page and by the specific cause, and tickets by team
   * and component instead of by the words of their evidence.
   */
  public boolean scoresJudgment() {
    return switch (this) {
      case V1, V2 -> false;
      case V3 -> true;
    };
  }

  /**
   * Whether process IDs depend on the seed and the host, course drills have noise, and the audit
   * log of a drill omits its faults.
   */
  public boolean hidesCauses() {
    return switch (this) {
      case V1, V2 -> false;
      case V3 -> true;
    };
  }

  /** Whether a command for one role selects the same nodes as the other commands of its line. */
  public boolean sharesSelections() {
    return switch (this) {
      case V1, V2 -> false;
      case V3 -> true;
    };
  }

  /** Whether the selector {@code leader} also selects a primary that is not elected. */
  public boolean selectsPrimaries() {
    return switch (this) {
      case V1, V2 -> false;
      case V3 -> true;
    };
  }

  /**
   * Whether the measures of outage time extend to the seconds between operations, so that they do
   * not depend on the request rate.
   */
  public boolean estimatesOutages() {
    return switch (this) {
      case V1, V2 -> false;
      case V3 -> true;
    };
  }

  /** The routing of runs that have no Alertmanager configuration. */
  public Routing routing() {
    return switch (this) {
      case V1 -> Routing.pageSeverityOnly();
      case V2, V3 -> Routing.usual();
    };
  }

  /** The class path directory that holds its {@code runbooks} and {@code course}. */
  public String trainingDirectory() {
    return switch (this) {
      case V1, V2 -> "/models/2/";
      case V3 -> "/";
    };
  }

  /** The settings that apply where a scenario file gives none. */
  Machinery machinery() {
    return machinery;
  }

  /** The built-in alert rules. They trigger auto-remediation, so they affect the trace. */
  public List<RuleGroup> rules() {
    return switch (this) {
      case V1 -> RulesV1.GROUPS;
      case V2 -> RulesV2.GROUPS;
      case V3 -> RulesV3.GROUPS;
    };
  }

  /** Holder classes parse the rules once, on first use. */
  private static final class RulesV1 {
    static final List<RuleGroup> GROUPS = V1.parseRules();
  }

  private static final class RulesV2 {
    static final List<RuleGroup> GROUPS = V2.parseRules();
  }

  private static final class RulesV3 {
    static final List<RuleGroup> GROUPS = V3.parseRules();
  }

  /** The files of its built-in rules, including those of systems from other jars. */
  public List<RuleSource> ruleFiles() {
    return Catalog.onClassPath(ruleRoot).list(EntryKind.RULES).stream()
        .filter(entry -> !entry.fileName().equals(RulePack.AS_PRINTED.fileName()))
        .map(entry -> new RuleSource(entry.fileName(), entry.text()))
        .toList();
  }

  /** The text of one of its {@linkplain #ruleFiles rule files}, by its name without a suffix. */
  public Optional<String> ruleFile(String name) {
    return Catalog.onClassPath(ruleRoot)
        .find(EntryKind.RULES, name)
        .filter(entry -> !entry.fileName().equals(RulePack.AS_PRINTED.fileName()))
        .map(Catalog.Entry::text);
  }

  /** Those of its {@linkplain #ruleFiles rule files} that {@link RulePack} names. */
  public List<RulePack> rulePacks() {
    List<String> names = ruleFiles().stream().map(RuleSource::name).toList();
    return Stream.of(RulePack.values()).filter(pack -> names.contains(pack.fileName())).toList();
  }

  private List<RuleGroup> parseRules() {
    return parseRules(text -> text, RuleFile.Dialect.DEFAULT);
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
