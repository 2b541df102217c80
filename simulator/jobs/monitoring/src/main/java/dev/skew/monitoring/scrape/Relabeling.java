package dev.skew.monitoring.scrape;

import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.PartialLabels;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.observe.promql.Mode;
import dev.skew.observe.relabel.RelabelConfig;
import dev.skew.observe.relabel.RelabelConfig.Action;
import dev.skew.observe.telemetry.AnchoredRegex;
import dev.skew.observe.telemetry.Labels;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** A list of relabeling steps, for labels of which only some are known. */
public record Relabeling(List<Step> steps) {
  public static final Relabeling NONE = new Relabeling(List.of());

  /** Tells a label set that a step has emptied from one that it has dropped. */
  private static final String MARKER = "__skew_kept__";

  /**
   * One step. Its configuration is empty if it is invalid, or has a placeholder in a name or a
   * pattern.
   */
  public record Step(Optional<RelabelConfig> config, String pattern, Origin origin) {}

  /** The labels after all steps, or before the step that certainly drops them. */
  public record Result(PartialLabels labels, Optional<Origin> droppedAt, boolean mayBeDropped) {

    public Answer isKept() {
      return mayBeDropped && droppedAt.isEmpty() ? Answer.UNKNOWN : Answer.of(!mayBeDropped);
    }
  }

  /**
   * A condition on a target.
   *
   * @param wanted the pattern that it keeps; empty if it drops, or cannot be read
   * @param actual the values of {@code labels}, as far as they are known
   */
  public record Filter(
      List<String> labels, String wanted, String actual, Answer passes, Origin origin) {

    public boolean isOnNamespace() {
      return labels.equals(List.of(Discoverable.NAMESPACE));
    }
  }

  /** Accepts the keys of Prometheus and those of its operator. */
  public static Relabeling read(List<ConfigFile> steps) {
    return new Relabeling(
        steps.stream()
            .map(each -> new Step(config(each), each.text("regex"), each.origin()))
            .toList());
  }

  /** Steps that can do anything. */
  public static Relabeling unknown(Origin origin) {
    return new Relabeling(List.of(new Step(Optional.empty(), "", origin)));
  }

  private static Optional<RelabelConfig> config(ConfigFile step) {
    String regex = step.textOr("regex", "(.*)");
    String target = step.textOr("target_label", step.text("targetLabel"));
    if (step.hasTemplatedKeys()
        || step.texts("source_labels").stream().anyMatch(Placeholders::areIn)
        || Placeholders.areIn(regex)
        || Placeholders.areIn(target)) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          new RelabelConfig(
              Action.valueOf(step.textOr("action", "replace").toUpperCase(Locale.ROOT)),
              step.texts(step.has("sourceLabels") ? "sourceLabels" : "source_labels"),
              step.textOr("separator", ";"),
              AnchoredRegex.compile(regex, /* dotAll= */ true),
              Math.max(1, Integer.parseInt(step.textOr("modulus", "1"))),
              target,
              step.textOr("replacement", "$1")));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** Whether a step can write a label that no step names. */
  boolean mapsLabels() {
    return steps.stream()
        .anyMatch(
            step ->
                step.config
                    .map(
                        each ->
                            each.action() == Action.LABELMAP || each.targetLabel().contains("$"))
                    .orElse(true));
  }

  public boolean mayRenameMetrics() {
    return mayWrite(Labels.NAME);
  }

  /** Whether a step names a label as its target, or cannot be read. */
  public boolean mayWrite(String label) {
    return steps.stream()
        .anyMatch(step -> step.config.map(each -> each.targetLabel().equals(label)).orElse(true));
  }

  public Result apply(PartialLabels initial) {
    PartialLabels labels = initial;
    boolean mayBeDropped = false;
    for (Step step : steps) {
      try {
        Answer isDropped =
            step.config.isPresent() ? drops(step.config.get(), labels) : Answer.UNKNOWN;
        mayBeDropped |= isDropped.isPossible();
        if (isDropped == Answer.YES) {
          return new Result(labels, Optional.of(step.origin), /* mayBeDropped= */ true);
        }
        labels = step.config.isPresent() ? rewrite(step.config.get(), labels) : PartialLabels.ANY;
      } catch (IllegalArgumentException beyondLimits) {
        labels = PartialLabels.ANY;
      }
    }
    return new Result(labels, Optional.empty(), mayBeDropped);
  }

  /** The labels that the steps read. */
  List<String> sourceLabels() {
    return steps.stream()
        .flatMap(step -> step.config.stream())
        .flatMap(each -> each.sourceLabels().stream())
        .distinct()
        .toList();
  }

  /** Judges each step that keeps or may drop, as if the earlier ones had kept the target. */
  List<Filter> filters(PartialLabels initial) {
    List<Filter> filters = new ArrayList<>();
    PartialLabels labels = initial;
    for (Step step : steps) {
      Result result = new Relabeling(List.of(step)).apply(labels);
      Optional<String> wanted =
          step.config.filter(each -> each.action() == Action.KEEP).map(each -> step.pattern);
      if (wanted.isPresent() || result.mayBeDropped) {
        List<String> sources = step.config.map(RelabelConfig::sourceLabels).orElse(List.of());
        String actual =
            sources.stream()
                .map(name -> result.labels.value(name).orElse(""))
                .collect(Collectors.joining(";"));
        filters.add(new Filter(sources, wanted.orElse(""), actual, result.isKept(), step.origin));
      }
      labels = result.labels;
    }
    return filters;
  }

  private static Answer drops(RelabelConfig step, PartialLabels labels) {
    boolean comparesTarget = step.action() == Action.KEEPEQUAL || step.action() == Action.DROPEQUAL;
    if (!comparesTarget && step.action() != Action.KEEP && step.action() != Action.DROP) {
      return Answer.NO;
    }
    if (!knowsSources(step, labels)
        || (comparesTarget && labels.value(step.targetLabel()).isEmpty())) {
      return Answer.UNKNOWN;
    }
    return Answer.of(
        RelabelConfig.process(inputsOf(step, labels).with(MARKER, "true"), List.of(step), Mode.V3)
            .isEmpty());
  }

  private static PartialLabels rewrite(RelabelConfig step, PartialLabels labels) {
    return switch (step.action()) {
      case KEEP, DROP, KEEPEQUAL, DROPEQUAL -> labels;
      case LABELMAP, LABELDROP, LABELKEEP -> rewriteNames(step, labels);
      case REPLACE, LOWERCASE, UPPERCASE, HASHMOD -> {
        if (knowsSources(step, labels) && !Placeholders.areIn(step.replacement())) {
          yield step.targetLabel().contains("$")
              ? rewriteKnown(step, labels)
              : rewriteTarget(step, labels);
        }
        yield step.targetLabel().contains("$")
            ? PartialLabels.ANY
            : labels.withUnknown(List.of(step.targetLabel()));
      }
    };
  }

  private static boolean knowsSources(RelabelConfig step, PartialLabels labels) {
    return step.sourceLabels().stream().allMatch(name -> labels.value(name).isPresent());
  }

  /** A discovered target has dozens of labels, of which such a step reads a few and writes one. */
  private static PartialLabels rewriteTarget(RelabelConfig step, PartialLabels labels) {
    String target = step.targetLabel();
    Labels before = inputsOf(step, labels);
    String value = RelabelConfig.process(before, List.of(step), Mode.V3).get(target);
    return value.equals(before.get(target)) ? labels : labels.with(target, Optional.of(value));
  }

  private static Labels inputsOf(RelabelConfig step, PartialLabels labels) {
    List<String> names = new ArrayList<>(step.sourceLabels());
    names.add(step.targetLabel());
    return labels.keeping(names).knownLabels();
  }

  /** These actions go by names, so they also copy and remove labels whose values are unknown. */
  private static PartialLabels rewriteNames(RelabelConfig step, PartialLabels labels) {
    Labels unknown =
        Labels.of(labels.unknown().stream().collect(Collectors.toMap(name -> name, name -> "?")));
    return rewriteKnown(step, labels.without(labels.unknown()))
        .withUnknown(RelabelConfig.process(unknown, List.of(step), Mode.V3).names());
  }

  private static PartialLabels rewriteKnown(RelabelConfig step, PartialLabels labels) {
    Labels before = labels.knownLabels();
    Labels after = RelabelConfig.process(before, List.of(step), Mode.V3);
    return labels
        .without(before.names())
        .overriddenBy(new PartialLabels(after.toMap(), Set.of(), /* isOpen= */ false));
  }

  /** The step after which a label is gone for good, whatever its value was. */
  Optional<Origin> stepThatRemoves(String label, PartialLabels initial) {
    if (mapsLabels()) {
      return Optional.empty();
    }
    PartialLabels labels = initial.withUnknown(List.of(label));
    Optional<Origin> removal = Optional.empty();
    for (Step step : steps) {
      labels = new Relabeling(List.of(step)).apply(labels).labels();
      removal = labels.lacks(label) ? removal.or(() -> Optional.of(step.origin)) : Optional.empty();
    }
    return removal;
  }
}
