package dev.skew.observe.pager;

import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import java.util.Collection;
import java.util.List;

/**
 * A rule that mutes some alerts while others fire.
 *
 * @param source matches the inhibiting alerts
 * @param target matches the muted alerts
 * @param equal labels that must be equal in both; a label missing from both is equal
 */
public record Inhibition(List<LabelMatcher> source, List<LabelMatcher> target, List<String> equal) {

  public Inhibition {
    source = List.copyOf(source);
    target = List.copyOf(target);
    equal = List.copyOf(equal);
  }

  /**
   * An alert that matches both sides is not inhibited by another that does ({@code inhibit.go}).
   */
  boolean mutes(Labels alert, Collection<Labels> firing) {
    if (!Matchers.match(target, alert)) {
      return false;
    }
    boolean isOnBothSides = Matchers.match(source, alert);
    return firing.stream()
        .filter(each -> Matchers.match(source, each))
        .filter(each -> !isOnBothSides || !Matchers.match(target, each))
        .anyMatch(each -> equal.stream().allMatch(name -> each.get(name).equals(alert.get(name))));
  }
}
