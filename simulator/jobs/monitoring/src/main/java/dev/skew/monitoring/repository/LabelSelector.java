package dev.skew.monitoring.repository;

import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.PartialLabels;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.observe.telemetry.LabelMatcher;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A selector of the Kubernetes API. One without requirements selects everything. */
public record LabelSelector(List<LabelMatcher> requirements) {
  public static final LabelSelector ALL = new LabelSelector(List.of());

  public static LabelSelector of(ConfigFile selector) {
    List<LabelMatcher> requirements = new ArrayList<>();
    Stream.of(
            List.of(
                selector.text(), selector.text("matchLabels"), selector.text("matchExpressions")),
            selector.entries().keySet(),
            selector.texts("matchExpressions"))
        .flatMap(Collection::stream)
        .filter(Placeholders::areIn)
        .forEach(text -> requirements.add(LabelMatcher.equal(text, text)));
    selector
        .entries("matchLabels")
        .forEach((name, value) -> requirements.add(LabelMatcher.equal(name, value.text())));
    selector
        .items("matchExpressions")
        .forEach(each -> requirement(each).ifPresent(requirements::add));
    return new LabelSelector(requirements);
  }

  /** The selector at some keys. An absent one selects everything. */
  public static LabelSelector at(ConfigFile holder, String... keys) {
    return holder.part(keys).map(LabelSelector::of).orElse(ALL);
  }

  private static Optional<LabelMatcher> requirement(ConfigFile expression) {
    String name = expression.text("key");
    String values = String.join("|", expression.texts("values"));
    if (!values.matches("[\\w.|-]*")) {
      // A placeholder, which leaves the answer open.
      boolean isNegated = expression.text("operator").equals("NotIn");
      return Optional.of(
          LabelMatcher.of(
              isNegated ? LabelMatcher.Kind.NOT_EQUAL : LabelMatcher.Kind.EQUAL, name, values));
    }
    String regex = values.replace(".", "\\.");
    return switch (expression.text("operator")) {
      case "In" -> Optional.of(LabelMatcher.of(LabelMatcher.Kind.MATCH, name, regex));
      case "NotIn" -> Optional.of(LabelMatcher.of(LabelMatcher.Kind.NO_MATCH, name, regex));
      case "Exists" -> Optional.of(LabelMatcher.of(LabelMatcher.Kind.NOT_EQUAL, name, ""));
      case "DoesNotExist" -> Optional.of(LabelMatcher.equal(name, ""));
      default -> Optional.empty();
    };
  }

  public Answer selects(PartialLabels labels) {
    return Answer.all(requirements.stream().map(each -> meets(labels, each)));
  }

  private static Answer meets(PartialLabels labels, LabelMatcher requirement) {
    String name = requirement.name();
    // Unlike a series, an object can have a label with an empty value, which matchers cannot
    // express.
    if (Placeholders.areIn(name)
        || ("".equals(labels.known().get(name)) && requirement.value().isEmpty())) {
      return Answer.UNKNOWN;
    }
    return wantsPlaceholder(requirement) && labels.lacks(name)
        ? Answer.NO
        : labels.satisfy(requirement);
  }

  private static boolean wantsPlaceholder(LabelMatcher requirement) {
    return !requirement.isNegated() && Placeholders.areIn(requirement.value());
  }

  /** Requires only that a label exists where its value is filled in at deployment. */
  public LabelSelector acceptingAnyForPlaceholders() {
    return new LabelSelector(
        requirements.stream()
            .map(
                each ->
                    wantsPlaceholder(each)
                        ? LabelMatcher.of(LabelMatcher.Kind.NOT_EQUAL, each.name(), "")
                        : each)
            .toList());
  }

  /** The labels of which it demands a value. One with a choice of values is unknown. */
  public PartialLabels requiredLabels() {
    PartialLabels labels = PartialLabels.NONE;
    for (LabelMatcher each : requirements) {
      List<String> values = valuesOf(each);
      if (values.size() == 1) {
        labels = labels.with(each.name(), values.get(0));
      } else if (!values.isEmpty()) {
        labels = labels.withUnknown(List.of(each.name()));
      }
    }
    return labels;
  }

  /** The values that it asks for, under any label. */
  public List<String> wantedValues() {
    return requirements.stream()
        .flatMap(each -> valuesOf(each).stream())
        .filter(value -> !Placeholders.areIn(value))
        .toList();
  }

  private static List<String> valuesOf(LabelMatcher requirement) {
    if (requirement.isNegated() || requirement.value().isEmpty()) {
      return List.of();
    }
    return requirement.kind() == LabelMatcher.Kind.EQUAL
        ? List.of(requirement.value())
        : List.of(requirement.value().replace("\\.", ".").split("\\|"));
  }

  @Override
  public String toString() {
    return requirements.stream()
        .map(LabelMatcher::toString)
        .collect(Collectors.joining(", ", "{", "}"));
  }
}
