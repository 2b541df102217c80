package dev.skew.benchmarks;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.serve.sandbox.MemoryEstimate;
import dev.skew.serve.sandbox.StandaloneWorld;
import dev.skew.training.course.Course;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;

/** Measures the live heap of sandboxes, and compares it with the estimates. */
public final class MemoryMain {

  private static final long SEED = 42;
  private static final double MEGABYTE = 1e6;
  private static final double MAX_GROWTH = 1.5;

  /** Creates new series at every evaluation. */
  private static final String CHURNING_RULE =
      """
      groups:
        - name: churn
          interval: 1s
          rules:
            - record: churn
              expr: count_values without () ("at", up * time())
      """;

  private final Table table = new Table();

  private MemoryMain() {}

  private record Sample(long liveBytes, long estimatedBytes) {}

  /** Runs the part {@code retention} or {@code memory}, from the root of the checkout. */
  public static void main(String[] arguments) throws Exception {
    // Static data that the first sandbox initializes is shared by all later ones.
    measure(builtIn("truth-crisis"), MemoryMain::builtInRules, 15, 120);
    if (List.of(arguments).contains("retention")) {
      Rounds.publish("retention", () -> new MemoryMain().retention());
    } else {
      Rounds.publish("memory", () -> new MemoryMain().estimates());
    }
  }

  private Table retention() throws IOException, ScenarioException {
    List<Sample> samples =
        measure(benchmarkScenario("busy-day"), MemoryMain::builtInRules, 30 * 60, 5 * 3600);
    double growth = (double) samples.get(1).liveBytes() / samples.get(0).liveBytes();
    table.putText("busy-day", "at 30 min", "%.1f MB", samples.get(0).liveBytes() / MEGABYTE);
    table.putText("busy-day", "at 5 h", "%.1f MB", samples.get(1).liveBytes() / MEGABYTE);
    table.putText("busy-day", "growth", "%.2fx", growth);
    table.putText(
        "busy-day", "estimate at 5 h", "%.1f MB", samples.get(1).estimatedBytes() / MEGABYTE);

    if (growth > MAX_GROWTH) {
      throw new IllegalStateException("the live heap grew by a factor of " + growth);
    }
    return table;
  }

  private Table estimates() throws IOException, ScenarioException {
    Course course = Course.standard();
    // Initializes the static data of applications.
    measure(course.find("slow-pages").orElseThrow().scenario(), MemoryMain::builtInRules, 15, 60);
    add(builtIn("truth-crisis"), 480);
    add(builtIn("retry-storm"), 125);
    add(builtIn("quiet-week"), 86_400);
    add(course.find("cart-errors").orElseThrow().scenario(), 1_200);
    add(benchmarkScenario("busy-day"), 600);
    add(benchmarkScenario("etcd"), 3_600);
    add(benchmarkScenario("store"), 3_600);
    add(benchmarkScenario("services"), 3_600);
    add(benchmarkScenario("mysql-partition"), 600);
    add(benchmarkScenario("etcd-partition"), 300);
    add(benchmarkScenario("store-partition"), 300);
    add(benchmarkScenario("overload"), 300);
    add(benchmarkScenario("many-keys"), 100);
    add(benchmarkScenario("large-store"), 60);
    add(benchmarkScenario("high-rate"), 16);
    List<RuleGroup> churn = parse("churn", CHURNING_RULE);
    add("quiet-week, rule with series churn", builtIn("quiet-week"), () -> churn, 1_800);
    return table;
  }

  private void add(Scenario scenario, int seconds) {
    add(scenario.name(), scenario, MemoryMain::builtInRules, seconds);
  }

  private void add(String row, Scenario scenario, Supplier<List<RuleGroup>> rules, int seconds) {
    List<Sample> samples = measure(scenario, rules, 15, seconds);
    double first = samples.get(0).liveBytes();
    double last = samples.get(1).liveBytes();
    table.putText(row, "heap at 15 s", "%,.1f MB", first / MEGABYTE);
    table.putText(row, "initial estimate", "%.2fx", MemoryEstimate.initialBytes(scenario) / first);
    table.putText(row, "duration", "%,d s", seconds);
    table.putText(row, "final heap", "%,.1f MB", last / MEGABYTE);
    table.putText(row, "running estimate", "%.2fx", samples.get(1).estimatedBytes() / last);
  }

  private static List<Sample> measure(
      Scenario scenario, Supplier<List<RuleGroup>> rules, int firstSeconds, int lastSeconds) {
    long baseBytes = liveBytes();
    try (StandaloneWorld world = new StandaloneWorld(RunRequest.of(scenario, SEED), rules.get())) {
      world.advanceTo(firstSeconds * SimTime.SECOND);
      Sample first = new Sample(liveBytes() - baseBytes, world.estimatedBytes());
      world.advanceTo(lastSeconds * SimTime.SECOND);
      Sample last = new Sample(liveBytes() - baseBytes, world.estimatedBytes());
      System.err.println(scenario.name() + ": " + first + ", " + last);
      return List.of(first, last);
    }
  }

  static long liveBytes() {
    System.gc();
    return ManagementFactory.getMemoryPoolMXBeans().stream()
        .filter(pool -> pool.getType() == MemoryType.HEAP)
        .mapToLong(pool -> pool.getCollectionUsage().getUsed())
        .sum();
  }

  /** Parses them anew, as each sandbox does. */
  private static List<RuleGroup> builtInRules() {
    return Model.DEFAULT.ruleFiles().stream()
        .flatMap(file -> parse(file.name(), file.text()).stream())
        .toList();
  }

  private static List<RuleGroup> parse(String name, String text) {
    try {
      return RuleFile.read(name, text, RuleFile.Dialect.DEFAULT).groups();
    } catch (BadFileException e) {
      throw new IllegalStateException(e);
    }
  }

  private static Scenario builtIn(String name) throws ScenarioException {
    return ScenarioReader.read(Path.of("scenarios", name + ".yaml"));
  }

  private static Scenario benchmarkScenario(String name) throws ScenarioException {
    return ScenarioReader.read(Path.of("benchmarks", "memory", name + ".yaml"));
  }
}
