package dev.skew.rehearse.tune;

import dev.skew.kernel.text.BundledText;
import dev.skew.kernel.text.YamlWriter;
import dev.skew.observe.promql.Durations;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * One scenario of an automatic plan.
 *
 * @param topology the scenario sections that define the cluster and its load
 * @param timing the timing of its longest fault
 * @param faultMillis the length of the faults that are shorter, by name
 * @param description what a reader must know about its load; may be empty
 */
public record PlannedScenario(
    String name,
    Model model,
    String topology,
    PlanTiming timing,
    List<PlannedFault> faults,
    Map<String, Long> faultMillis,
    String description) {

  /** The requests per second of a topology with a variable rate, unless rules need more. */
  public static final int BASE_RATE = 4;

  private static final Pattern RATE = Pattern.compile("\\$\\{([0-9.]+)\\*rate}");

  public PlannedScenario {
    faults = List.copyOf(faults);
    faultMillis = Map.copyOf(faultMillis); // never iterated
  }

  /**
   * The scenario of a system with some of its faults.
   *
   * @param rate the requests per second, if the topology leaves them open
   * @param faultMillis the faults in order, with their lengths
   */
  public static PlannedScenario of(
      PlannedSystem system,
      Model model,
      int rate,
      PlanTiming timing,
      Map<PlannedFault, Long> faultMillis) {
    Map<String, Long> byName = new HashMap<>();
    faultMillis.forEach((fault, millis) -> byName.put(fault.name(), millis));
    return new PlannedScenario(
            system.label(),
            model,
            BundledText.read(PlannedSystem.class, system.resource()),
            timing,
            List.copyOf(faultMillis.keySet()),
            byName,
            system.hasVariableRate() ? "Users send %,d requests per second.".formatted(rate) : "")
        .only(List.copyOf(byName.keySet()))
        .atRate(rate);
  }

  /** A built-in system at its usual rate, without faults. */
  static Scenario healthy(String name, String resource) {
    String topology = BundledText.read(PlannedSystem.class, resource);
    PlanTiming timing = PlanTiming.of(List.of());
    return new PlannedScenario(name, Model.DEFAULT, topology, timing, List.of(), Map.of(), "")
        .atRate(BASE_RATE)
        .read();
  }

  private PlannedScenario atRate(int rate) {
    return rewrite(text -> RATE.matcher(text).replaceAll(match -> times(match.group(1), rate)));
  }

  private static String times(String factor, int rate) {
    return new BigDecimal(factor)
        .multiply(BigDecimal.valueOf(rate))
        .stripTrailingZeros()
        .toPlainString();
  }

  /** How long one of its faults lasts. */
  public long millisOf(PlannedFault fault) {
    return faultMillis.getOrDefault(fault.name(), timing.faultMillis());
  }

  /** The same scenario with only the named faults, and no longer than they need. */
  public PlannedScenario only(List<String> names) {
    List<PlannedFault> kept = faults.stream().filter(each -> names.contains(each.name())).toList();
    long longest = kept.stream().mapToLong(this::millisOf).max().orElse(timing.faultMillis());
    return new PlannedScenario(
        name, model, topology, timing.withFaultMillis(longest), kept, faultMillis, description);
  }

  public PlannedScenario withTopology(String sections) {
    return new PlannedScenario(name, model, sections, timing, faults, faultMillis, description);
  }

  /** The same scenario with its topology and commands changed. */
  public PlannedScenario rewrite(UnaryOperator<String> change) {
    List<PlannedFault> changed =
        faults.stream().map(each -> each.withCommand(change.apply(each.command()))).toList();
    return new PlannedScenario(
        name, model, change.apply(topology), timing, changed, faultMillis, description);
  }

  /** The scenario that its file describes. */
  public Scenario read() {
    try {
      return ScenarioReader.read(name, text());
    } catch (ScenarioException e) {
      throw new IllegalStateException("the planned scenario is invalid: " + e.getMessage(), e);
    }
  }

  public String text() {
    YamlWriter yaml = new YamlWriter();
    if (faults.size() > 1) {
      yaml.comment("For skew tune --per-entry, which injects these faults one at a time.");
    }
    yaml.put("name", name);
    if (!description.isEmpty()) {
      yaml.put("description", description);
    }
    yaml.put("model", model.number()).put("duration", Durations.format(timing.durationMillis()));
    if (timing.historyMillis() > 0) {
      yaml.put("history", Durations.format(timing.historyMillis()));
    }
    yaml.source(topology);
    if (faults.isEmpty()) {
      return yaml.toString();
    }
    yaml.begin("timeline");
    faults.forEach(fault -> fault.writeEntry(yaml, timing.warmUpMillis(), millisOf(fault)));
    return yaml.end().toString();
  }
}
