package dev.skew.system.kubernetes.metrics;

import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.observe.telemetry.MetricSink;
import dev.skew.system.kubernetes.api.ApiObject;
import dev.skew.system.kubernetes.api.Condition;
import dev.skew.system.kubernetes.api.ObjectStore;
import dev.skew.system.kubernetes.api.Resources;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;

/** The samples of one object, which are written again at each scrape until the object changes. */
final class ObjectPage {
  private final ObjectStore store;
  private final List<Sample> samples = new ArrayList<>();

  private record Sample(Metric metric, Labels labels, double value) {}

  ObjectPage(ObjectStore store) {
    this.store = store;
  }

  /** The namespace of an object, and its name in the label that is named after its kind. */
  static Labels identity(ApiObject<?> object) {
    return Labels.of(
        "namespace", object.namespace(), object.key().kind().singular(), object.name());
  }

  /** Adds the labels of an owner reference. */
  static Labels ownedBy(Labels object, String kind, String name) {
    return object
        .with("owner_kind", kind)
        .with("owner_name", name)
        .with("owner_is_controller", "true");
  }

  ObjectStore store() {
    return store;
  }

  void value(Metric metric, Labels labels, double value) {
    samples.add(new Sample(metric, labels, value));
  }

  void count(Metric metric, Labels labels, long count) {
    value(metric, labels, (double) count);
  }

  void flag(Metric metric, Labels labels, boolean isSet) {
    value(metric, labels, isSet ? 1 : 0);
  }

  /** A series whose value is always 1. */
  void info(Metric metric, Labels labels) {
    value(metric, labels, 1);
  }

  /** Writes a virtual time as seconds since the epoch. */
  void time(Metric metric, Labels labels, long nanos) {
    count(metric, labels, store.secondsAt(nanos));
  }

  void time(Metric metric, Labels labels, OptionalLong nanos) {
    nanos.ifPresent(present -> time(metric, labels, present));
  }

  /** A series for each value of a label, which is 1 for the current value. */
  void oneOf(Metric metric, Labels labels, String name, List<String> values, String current) {
    values.forEach(each -> flag(metric, labels.with(name, each), each.equals(current)));
  }

  /** The three series of a condition, with its status in a label of this name. */
  void status(Metric metric, Labels labels, String name, Condition.Status status) {
    oneOf(
        metric,
        labels,
        name,
        List.of("true", "false", "unknown"),
        status.label().toLowerCase(Locale.ROOT));
  }

  /** The labels of the owner are empty for an object that has none. */
  void owner(Metric metric, Labels labels, ApiObject<?> object) {
    info(
        metric,
        object
            .owner()
            .map(each -> ownedBy(labels, each.key().kind().title(), each.name()))
            .orElse(labels));
  }

  /** Leaves out an amount of zero, which is not set. */
  void resources(Metric metric, Labels labels, Resources amounts) {
    if (amounts.milliCpu() > 0) {
      value(metric, labels.with("resource", "cpu").with("unit", "core"), amounts.milliCpu() / 1e3);
    }
    if (amounts.memoryBytes() > 0) {
      count(metric, labels.with("resource", "memory").with("unit", "byte"), amounts.memoryBytes());
    }
  }

  void writeTo(MetricSink sink) {
    samples.forEach(each -> sink.sample(each.metric(), each.labels(), each.value()));
  }

  /** The label sets, with their metric names. */
  List<Labels> series() {
    return samples.stream()
        .map(each -> each.labels().with(Labels.NAME, each.metric().name()))
        .toList();
  }
}
