package dev.skew.history.overlay;

import dev.skew.observe.binding.Binding;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.adopt.MetricGuess;
import dev.skew.rehearse.scenario.MetricPresets;
import dev.skew.rehearse.scenario.MetricSettings;
import dev.skew.rehearse.scenario.Model;
import dev.skew.world.meter.Signal;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A series name that counts or times the requests of a service.
 *
 * @param name the name, with the suffix of a histogram
 */
record RequestMetric(String name, Binding binding, Part part, boolean isAssumed) {

  static final String BOUND = "le";
  static final String SUCCESS = "200";
  static final String FAILURE = "500";
  private static final String STATUS = "status";

  /** What the values of the series are. */
  enum Part {
    COUNT,
    ERROR_COUNT,
    SUM,
    BUCKET
  }

  /** Returns empty unless the profile gives the name one such meaning. */
  static Optional<RequestMetric> of(String name, MetricSettings settings) {
    Optional<MetricSettings.Entry> entry = settings.entryOf(name);
    if (entry.isPresent()) {
      return among(entry.get().bindings(), name, entry.get().isAssumed());
    }
    // Adoption leaves a common name unbound if a simulated exporter already has it.
    return among(settings.allBindings(Model.DEFAULT), name, /* isAssumed= */ false)
        .or(() -> among(MetricPresets.bindingsOf("prometheus"), name, /* isAssumed= */ true));
  }

  private static Optional<RequestMetric> among(List<Binding> all, String name, boolean isAssumed) {
    List<Binding> bindings =
        all.stream().filter(each -> each.sampleNames().contains(name)).toList();
    if (bindings.size() != 1) {
      return Optional.empty();
    }
    Binding binding = bindings.get(0);
    boolean isOfRequests =
        binding.signal() == Signal.REQUEST_DURATION || binding.signal() == Signal.INGRESS_DURATION;
    if (!isOfRequests || !counts(binding, FAILURE) || binding.where().containsKey("exception")) {
      return Optional.empty();
    }
    Part part =
        switch (name.substring(binding.name().length())) {
          case "_sum" -> Part.SUM;
          case "_bucket" -> Part.BUCKET;
          default -> Part.COUNT;
        };
    if (counts(binding, SUCCESS)) {
      return Optional.of(new RequestMetric(name, binding, part, isAssumed));
    }
    return part == Part.COUNT
        ? Optional.of(new RequestMetric(name, binding, Part.ERROR_COUNT, isAssumed))
        : Optional.empty();
  }

  private static boolean counts(Binding binding, String status) {
    return binding.labelsFor(Map.of(STATUS, status)).isPresent();
  }

  /** The name of the series that counts the same requests. */
  String countName() {
    return isDuration() ? binding.name() + "_count" : name;
  }

  boolean isDuration() {
    return part == Part.SUM || part == Part.BUCKET;
  }

  double inUnit(double seconds) {
    return binding.unit() == Binding.Unit.MILLISECONDS ? 1000 * seconds : seconds;
  }

  /** Whether the binding, or else the name of a label, says that it has the result of a request. */
  boolean isStatus(String label) {
    return binding.labels().containsKey(label)
        ? !valueFor(label, SUCCESS).equals(valueFor(label, FAILURE))
        : MetricGuess.of(binding, "").attributeOf(label).filter(STATUS::equals).isPresent();
  }

  /** The value that the binding gives a label for a status; empty if that is not decided. */
  String valueFor(String label, String status) {
    return binding.labelsFor(Map.of(STATUS, status)).orElse(Map.of()).getOrDefault(label, "");
  }

  /** Widens a selector to all statuses and buckets of its requests, without a metric name. */
  List<LabelMatcher> widen(List<LabelMatcher> matchers) {
    return matchers.stream()
        .filter(each -> !each.name().equals(Labels.NAME) && !each.name().equals(BOUND))
        .filter(each -> !isStatus(each.name()))
        .toList();
  }
}
