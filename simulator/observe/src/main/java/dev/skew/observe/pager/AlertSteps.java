package dev.skew.observe.pager;

import dev.skew.observe.promql.Mode;
import dev.skew.observe.relabel.RelabelConfig;
import dev.skew.observe.telemetry.AnchoredRegex;
import dev.skew.observe.telemetry.Labels;
import java.util.ArrayList;
import java.util.List;

/** The {@code alert_relabel_configs} of a Prometheus. */
public record AlertSteps(List<RelabelConfig> steps) {
  public static final AlertSteps NONE = new AlertSteps(List.of());

  public AlertSteps {
    steps = List.copyOf(steps);
  }

  /** The stated steps, after one for each external label that fills it in. */
  public static AlertSteps of(Labels external, List<RelabelConfig> stated) {
    List<RelabelConfig> all = new ArrayList<>();
    external.forEach((name, value) -> all.add(fillingIn(name, value)));
    all.addAll(stated);
    return new AlertSteps(all);
  }

  private static RelabelConfig fillingIn(String name, String value) {
    return new RelabelConfig(
        RelabelConfig.Action.REPLACE,
        List.of(name),
        ";",
        AnchoredRegex.compile("", /* dotAll= */ true),
        0,
        name,
        value.replace("$", "$$"));
  }

  public boolean isEmpty() {
    return steps.isEmpty();
  }

  /** Returns no labels for an alert that is dropped, or that grows beyond the limits. */
  Labels apply(Labels alert) {
    try {
      return isEmpty() ? alert : RelabelConfig.process(alert, steps, Mode.V3);
    } catch (IllegalArgumentException beyondLimits) {
      return Labels.EMPTY;
    }
  }
}
