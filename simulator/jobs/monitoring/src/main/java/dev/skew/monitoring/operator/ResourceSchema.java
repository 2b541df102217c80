package dev.skew.monitoring.operator;

import dev.skew.monitoring.evidence.Objection;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.evidence.Version;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.schema.Program;
import dev.skew.monitoring.schema.Schema;
import dev.skew.monitoring.schema.Validation;
import dev.skew.observe.telemetry.Labels;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Checks a resource against the operator's definition of its kind, and checks its relabeling steps
 * and selectors.
 */
final class ResourceSchema {
  private static final Schema SCHEMA = Schema.read(ResourceSchema.class, "resources.yaml");
  private static final Pattern DURATION =
      Pattern.compile("0|(\\d+y)?(\\d+w)?(\\d+d)?(\\d+h)?(\\d+m)?(\\d+s)?(\\d+ms)?");

  private final Program operator = Program.lenient("the Prometheus Operator");
  private final Program server;
  private final List<Objection> objections = new ArrayList<>();

  private ResourceSchema(Optional<Version> version) {
    server = Program.strict("Prometheus", version);
  }

  /** The objections name no parts yet. The version is that of the server. */
  static List<Objection> check(Manifest resource, Optional<Version> version) {
    ResourceSchema schema = new ResourceSchema(version);
    resource.file().part("spec").ifPresent(spec -> schema.checkSpec(spec, resource.kind()));
    // The keys of a chart's values are checked against the chart.
    return schema.objections.stream()
        .filter(each -> !resource.isGenerated() || each.kind() != Objection.Kind.UNINTERPRETED_KEY)
        .toList();
  }

  private void checkSpec(ConfigFile spec, String kind) {
    Validation validation = SCHEMA.check(spec, kind, operator);
    objections.addAll(validation.objections());
    validation.valuesOf("step").stream()
        .filter(each -> !each.hasPlaceholders())
        .forEach(this::checkStep);
    validation.valuesOf("requirement").stream()
        .filter(each -> !each.hasPlaceholders())
        .forEach(this::checkRequirement);
    Stream.of(kind, "service_endpoint", "pod_endpoint")
        .flatMap(section -> validation.valuesOf(section).stream())
        .forEach(this::checkDurations);
  }

  /** Unlike Prometheus, the operator accepts an empty duration. */
  private void checkDurations(ConfigFile settings) {
    for (String key :
        List.of("interval", "scrapeInterval", "scrapeTimeout", "evaluationInterval")) {
      if (!DURATION.matcher(settings.text(key)).matches()
          && !Placeholders.areIn(settings.text(key))) {
        refuse(settings.originAt(key), "this " + key, "write a duration such as 30s or 1m30s");
      }
    }
  }

  private void checkRequirement(ConfigFile requirement) {
    String name = requirement.text("operator");
    boolean hasValues = !requirement.items("values").isEmpty();
    if (List.of("In", "NotIn").contains(name) && !hasValues) {
      refuse(requirement.origin(), name + " without values", "list the values");
    } else if (List.of("Exists", "DoesNotExist").contains(name) && hasValues) {
      refuse(requirement.origin(), name + " with values", "remove the values, or use In or NotIn");
    }
  }

  /** Follows {@code pkg/prometheus/validation}. */
  private void checkStep(ConfigFile step) {
    String action = step.textOr("action", "replace").toLowerCase(Locale.ROOT);
    switch (action) {
      case "replace" -> checkTarget(step, action);
      case "hashmod" -> {
        checkTarget(step, action);
        if (!isChanged(step, "modulus")) {
          refuse(step.origin(), "the action hashmod without modulus", "add modulus");
        }
      }
      case "lowercase", "uppercase" -> {
        checkSince(step, action, 36);
        checkTarget(step, action);
        forbid(step, action, "replacement");
      }
      case "keepequal", "dropequal" -> {
        checkSince(step, action, 41);
        checkTarget(step, action);
        forbid(step, action, "regex", "modulus", "separator", "replacement");
      }
      case "labeldrop", "labelkeep" ->
          forbid(
              step, action, "sourceLabels", "targetLabel", "modulus", "separator", "replacement");
      default -> {}
    }
  }

  private void checkSince(ConfigFile step, String action, int minor) {
    if (server.isBefore(2, minor)) {
      refuse(
          step.origin(),
          "the action " + action + " for " + server,
          "upgrade to Prometheus 2." + minor);
    }
  }

  private void checkTarget(ConfigFile step, String action) {
    String target = step.text("targetLabel");
    if (target.isEmpty()) {
      refuse(step.origin(), "the action " + action + " without targetLabel", "add targetLabel");
    } else if (server.isBefore(3, 0) && !target.contains("$") && !Labels.isLegacyName(target)) {
      refuse(
          step.originAt("targetLabel"),
          "this targetLabel for " + server,
          "use only letters, digits and _");
    }
  }

  private void forbid(ConfigFile step, String action, String... keys) {
    Stream.of(keys)
        .filter(key -> isChanged(step, key))
        .forEach(
            key ->
                refuse(
                    step.originAt(key), "the action " + action + " with " + key, "remove " + key));
  }

  /** Whether a key of a step has another value than its default. */
  private static boolean isChanged(ConfigFile step, String key) {
    String text = step.text(key);
    return step.has(key)
        && switch (key) {
          case "regex" -> !text.isEmpty() && !text.equals("(.*)");
          case "modulus" -> !text.equals("0");
          case "separator" -> !text.equals(";");
          case "replacement" -> !text.equals("$1");
          default -> !text.isEmpty() || !step.items(key).isEmpty();
        };
  }

  private void refuse(Origin place, String what, String fix) {
    objections.add(operator.refuses(place, what, fix));
  }
}
