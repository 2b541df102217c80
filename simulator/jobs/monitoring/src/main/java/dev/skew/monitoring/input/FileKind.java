package dev.skew.monitoring.input;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.Problems;
import dev.skew.kernel.text.Suggestions;
import dev.skew.kernel.text.YamlTree;
import dev.skew.kernel.text.YamlValue;
import dev.skew.monitoring.files.LeftOut;
import dev.skew.observe.alert.RuleDocument;
import dev.skew.observe.pager.Routing;
import dev.skew.rehearse.catalog.ScenarioBase;
import dev.skew.rehearse.scenario.MonitoringProfile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** The kind of a YAML file, detected from its top-level keys. */
public enum FileKind {
  SCENARIO,
  /** Prometheus alerting and recording rules. */
  RULES,
  /** Rule unit tests in promtool's format. */
  RULE_TESTS,
  /** An Alertmanager configuration. */
  ROUTING,
  PROFILE,
  /** A decision for the truth debt ledger to price. */
  DECISION,
  RUNBOOK,
  LESSON,
  /** What a team has said about the episodes of its alerts. */
  EPISODES,
  /** The manifest of a project, which only its name identifies. */
  PROJECT;

  private static final Pattern KEY =
      Pattern.compile("^\\x{FEFF}?[\"']?(\\w+)[\"']? *:", Pattern.MULTILINE);
  private static final Pattern MANIFEST = Pattern.compile("(?m)^apiVersion:");
  private static final Pattern SCENARIO_KEY =
      Pattern.compile("(?m)^(topology|timeline|expect|drill) *:");
  private static final Pattern PROFILE_KEY =
      Pattern.compile(
          "(?m)^(promql_mode|(scrape|evaluation)_interval|scrape_timeout|external_labels|(metric_)?relabel_configs) *:");
  private static final Pattern MARK_KEY = Pattern.compile("\\bmark\"? *:");
  private static final Set<String> EPISODES_KEYS = Set.of("version", "episodes");
  private static final Set<String> SCENARIO_KEYS = Set.of("topology", "timeline", "expect");
  private static final Set<String> PROMETHEUS_KEYS = Set.of("global", "scrape_configs", "alerting");
  private static final Set<String> PROFILE_KEYS =
      Set.of(
          "extends",
          "promql_mode",
          "scrape_interval",
          "scrape_timeout",
          "evaluation_interval",
          "labels",
          "external_labels",
          "relabel_configs",
          "metric_relabel_configs",
          "jobs",
          "services",
          "metrics");

  /** Defaults to a scenario, whose reader reports the missing keys. */
  public static FileKind of(String text) {
    Problems problems = new Problems("");
    List<YamlValue> documents = YamlValue.readAll(text, RuleDocument.FILE, problems);
    Set<String> keys = keys(text, documents, problems);
    if (problems.count() == 0 && keys.isEmpty() && documents.stream().allMatch(YamlValue::isMap)) {
      return RULES; // generators write an empty file when there are no rules
    }
    if (documents.stream().anyMatch(document -> !RuleDocument.in(document).isEmpty())
        || (problems.count() > 0 && RuleDocument.resemblesRules(text))) {
      return RULES;
    }
    return ofOwnFormat(keys, text).orElseGet(() -> ofOtherFile(documents, keys, text));
  }

  /**
   * The kind of a file in a searched directory, if it is one of Skew's own or a rule test. Most
   * files of a repository are for other programs, so a resemblance is not enough.
   *
   * @param path below that directory
   */
  public static Optional<FileKind> ofFound(String path, String text) {
    if (LeftOut.isHidden(path) || MANIFEST.matcher(text).find()) {
      return Optional.empty();
    }
    FileKind kind = of(text);
    boolean isConfirmed =
        switch (kind) {
          case SCENARIO -> SCENARIO_KEY.matcher(text).find();
          case PROFILE ->
              path.contains("profile") || PROFILE_KEY.matcher(text).find() || isValidProfile(text);
          case RULE_TESTS, DECISION, LESSON, RUNBOOK, EPISODES -> true;
          case RULES, ROUTING, PROJECT -> false;
        };
    return isConfirmed ? Optional.of(kind) : Optional.empty();
  }

  private static boolean isValidProfile(String text) {
    try {
      MonitoringProfile.read("", text);
      return true;
    } catch (BadFileException e) {
      return false;
    }
  }

  /** Whether a file describes a system, even if it has errors. */
  public static boolean isSystem(Path file) {
    return isSystem(keysOf(file));
  }

  public static boolean isSystem(Set<String> keys) {
    return keys.contains("topology") || keys.contains(ScenarioBase.KEY);
  }

  /**
   * Returns an empty set for a pipe, which can be read only once, and for a file that cannot be
   * read.
   */
  public static Set<String> keysOf(Path file) {
    try {
      if (!Files.isRegularFile(file) || Files.size(file) > YamlTree.MAX_STREAM_CHARACTERS) {
        return Set.of();
      }
      String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
      Problems problems = new Problems("");
      return keys(text, YamlValue.readAll(text, RuleDocument.FILE, problems), problems);
    } catch (IOException e) {
      return Set.of();
    }
  }

  /** The top-level keys. In invalid YAML, they are the words that start a line. */
  private static Set<String> keys(String text, List<YamlValue> documents, Problems problems) {
    Set<String> keys = new HashSet<>();
    documents.forEach(document -> keys.addAll(document.peekEntries().keySet()));
    if (problems.count() > 0) {
      KEY.matcher(text).results().forEach(key -> keys.add(key.group(1)));
    }
    return keys;
  }

  private static Optional<FileKind> ofOwnFormat(Set<String> keys, String text) {
    if ((keys.contains("rule_files") && Collections.disjoint(keys, PROMETHEUS_KEYS))
        || (keys.contains("tests") && text.contains("promql_expr_test"))) {
      return Optional.of(RULE_TESTS);
    }
    if (keys.equals(EPISODES_KEYS)
        || (keys.contains("episodes") && MARK_KEY.matcher(text).find())) {
      return Optional.of(EPISODES);
    }
    if (keys.contains("decision")) {
      return Optional.of(DECISION);
    }
    if (keys.contains("lesson") && keys.contains("steps")) {
      return Optional.of(LESSON);
    }
    if (keys.contains("runbook")) {
      return Optional.of(RUNBOOK);
    }
    return Collections.disjoint(keys, SCENARIO_KEYS) ? Optional.empty() : Optional.of(SCENARIO);
  }

  private static FileKind ofOtherFile(List<YamlValue> documents, Set<String> keys, String text) {
    if (documents.stream().anyMatch(document -> !RuleDocument.anywhereIn(document).isEmpty())) {
      return RULES;
    }
    if (keys.contains("receivers") || Routing.isConfiguration(text)) {
      return ROUTING;
    }
    // Other tools also use jobs and labels, so most keys must match, allowing for typos.
    long matching =
        keys.stream().filter(key -> Suggestions.closest(key, PROFILE_KEYS).isPresent()).count();
    return 2 * matching > keys.size() ? PROFILE : SCENARIO;
  }
}
