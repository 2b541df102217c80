package dev.skew.rehearse.adopt;

import dev.skew.observe.binding.Binding;
import dev.skew.rehearse.scenario.MetricSettings;
import dev.skew.world.meter.Signal;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A metric whose signal a user has named. The rules show its type, labels and buckets.
 *
 * @param metric the metric, without the suffixes of a histogram
 * @param where the attribute, if any, that its series must have
 */
public record StatedBinding(String metric, Signal signal, Map<String, String> where) {

  /** The entry of a profile; empty if the rules read no series that the signal can have. */
  public Optional<String> yaml(Adoption adoption) {
    List<Selection> uses =
        adoption.alerts().stream()
            .flatMap(each -> each.trace().selections().stream())
            .filter(each -> MetricSettings.isSampleOf(metric, each.metric()))
            .toList();
    boolean hasPlainName = uses.stream().anyMatch(each -> each.metric().equals(metric));
    boolean isHistogram = signal.type() == Signal.Type.HISTOGRAM;
    if (uses.isEmpty() || !(hasPlainName || isHistogram)) {
      return Optional.empty();
    }
    Binding.Form form =
        isHistogram && hasPlainName ? Binding.Form.COUNTER : Binding.Form.of(signal).get(0);
    MetricGuess meaning = MetricGuess.withUnitOf(metric, signal, form, where, "");
    return Optional.of(new BindingDraft(meaning, uses, List.of()).entry(List.of()).toString());
  }
}
