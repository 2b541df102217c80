package dev.skew.map.plan;

import dev.skew.map.trial.Variant;
import dev.skew.rehearse.assume.Alternative;
import dev.skew.rehearse.assume.Aspect;
import dev.skew.rehearse.assume.AssumedSettings;
import dev.skew.rehearse.assume.SettingEdits;
import dev.skew.rehearse.assume.SettingValue;
import dev.skew.rehearse.scenario.CallGraph;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.scenario.Scenario;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * The alternatives to the assumed settings of a team's system, and the systems that they give.
 * Thread-safe.
 */
public final class SystemVariants {
  private final SystemScenarios builder;
  private final Scenario original;
  private final List<Alternative> alternatives;
  private final Map<List<SettingValue>, Variant> built =
      new ConcurrentHashMap<>(); // never iterated

  SystemVariants(SystemScenarios builder) {
    this.builder = builder;
    this.original = builder.read(builder.sections());
    this.alternatives =
        ModelFeature.QUICK_MAPS.isIn(original.model())
            ? AssumedSettings.alternatives(builder.sections(), original)
            : List.of();
  }

  List<Alternative> alternatives() {
    return alternatives;
  }

  /**
   * The alternatives that are tried together: those that give the same kind of setting the same
   * value. One timeout in a chain of calls would otherwise hide the lack of all the others.
   */
  public Collection<List<Alternative>> groups() {
    return alternatives.stream()
        .collect(
            Collectors.groupingBy(SystemVariants::groupOf, LinkedHashMap::new, Collectors.toList()))
        .values();
  }

  /**
   * Scrapes wait for a worker only once all are busy, so that is tried together with few workers.
   */
  private static Map.Entry<Aspect, String> groupOf(Alternative alternative) {
    return limitsServer(alternative)
        ? Map.entry(Aspect.SCRAPES, "")
        : Map.entry(alternative.name().aspect(), alternative.other().value());
  }

  public static boolean limitsServer(Alternative alternative) {
    return lowersWorkers(alternative) || alternative.name().aspect() == Aspect.SCRAPES;
  }

  public static boolean lowersWorkers(Alternative alternative) {
    return alternative.name().aspect() == Aspect.WORKERS
        && !alternative.other().is(Aspect.UNLIMITED);
  }

  public CallGraph graph() {
    return original.machinery().services();
  }

  /** Returns empty unless all values are those of alternatives. */
  public Optional<Variant> with(List<SettingValue> values) {
    boolean areKnown =
        alternatives.stream()
            .map(Alternative::other)
            .collect(Collectors.toSet())
            .containsAll(values);
    return areKnown ? Optional.of(built.computeIfAbsent(values, this::build)) : Optional.empty();
  }

  private Variant build(List<SettingValue> values) {
    String sections = new SettingEdits(builder.sections(), original).state(values).text();
    return new Variant(values, builder.read(sections).machinery());
  }
}
