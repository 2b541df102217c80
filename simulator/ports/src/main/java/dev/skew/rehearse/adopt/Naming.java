package dev.skew.rehearse.adopt;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.monitor.ScrapedTarget;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Relabeling that gives the series of a run a team's names. Target labels come first. */
record Naming(List<Step> steps) {
  static final Naming NONE = new Naming(List.of());

  /**
   * Sets one label.
   *
   * @param from matches the address of a target, or else the current value of the label
   * @param to the new value, with {@link WantedValue#PART} for the first group
   */
  record Step(Source source, boolean isTarget, String label, Pattern from, String to) {
    /** Two steps with the same key contradict each other unless they are equal. */
    List<Object> key() {
      return List.of(source, isTarget, label, isTarget ? "" : from.pattern());
    }

    private Optional<String> valueFor(String text) {
      Matcher match = from.matcher(text);
      return match.matches()
          ? Optional.of(match.groupCount() == 0 ? to : to.replace(WantedValue.PART, match.group(1)))
          : Optional.empty();
    }

    /** The value for a reader, with an ellipsis for the part that varies. */
    String value() {
      return to.replace(WantedValue.PART, "...");
    }
  }

  Naming {
    steps = List.copyOf(steps);
  }

  /** Adds the steps that do not contradict its own, in an order that does not depend on either. */
  Naming with(Collection<Step> more) {
    Map<List<Object>, Step> all = new LinkedHashMap<>();
    Stream.concat(steps.stream(), more.stream()).forEach(each -> all.putIfAbsent(each.key(), each));
    return new Naming(
        all.values().stream()
            .sorted(
                Comparator.comparing((Step each) -> !each.isTarget)
                    .thenComparing(Step::label)
                    .thenComparing(each -> each.source.job())
                    .thenComparing(each -> each.source.service()))
            .toList());
  }

  boolean changes(String label) {
    return steps.stream()
        .anyMatch(each -> label.equals(each.label) || label.equals("exported_" + each.label));
  }

  /** As in Prometheus, an exporter's label gives way to a target label of the same name. */
  Labels apply(Labels series, ScrapedTarget target) {
    if (steps.isEmpty()) {
      return series;
    }
    Source source = Source.of(target.discovered());
    Labels named = series;
    for (Step step : steps) {
      if (!step.source.equals(source)) {
        continue;
      }
      String old = named.get(step.label);
      Optional<String> value = step.valueFor(step.isTarget ? target.discovered().address() : old);
      boolean collides = step.isTarget && !old.equals(target.labels().get(step.label));
      if (value.isPresent() && !(collides && source.job().describesOthers())) {
        named =
            (collides ? named.with("exported_" + step.label, old) : named)
                .with(step.label, value.get());
      }
    }
    return named;
  }
}
