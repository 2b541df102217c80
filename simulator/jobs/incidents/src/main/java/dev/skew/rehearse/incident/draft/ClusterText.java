package dev.skew.rehearse.incident.draft;

import dev.skew.kernel.text.YamlFlow;
import dev.skew.kernel.text.YamlWriter;
import dev.skew.rehearse.incident.draft.SystemTerms.Setting;
import dev.skew.rehearse.scenario.SystemSchema;
import dev.skew.world.fault.Quantities;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * Writes the topology, settings and workloads of an inventory.
 *
 * @param application empty if clients use the data stores directly
 */
record ClusterText(
    DraftInventory inventory, Optional<ApplicationText> application, Duration duration) {

  static final int SERVICE_WORK_MILLIS = 20;

  /**
   * The most requests per workload. A long run lowers its request rate to stay within this number.
   */
  private static final double MAX_REQUESTS = 20_000;

  private static final double MAX_RATE = 5;

  /** A long run lengthens the heartbeat interval to stay within this number. */
  private static final long MAX_HEARTBEATS = 100_000;

  private static final List<Duration> HEARTBEATS =
      LongStream.of(100, 250, 500, 1_000, 2_500, 5_000).mapToObj(Duration::ofMillis).toList();

  List<String> assumptions() {
    List<String> assumptions = new ArrayList<>(inventory.assumptions());
    application.map(ApplicationText::assumption).ifPresent(assumptions::add);
    boolean isRateReduced = MAX_RATE * duration.toSeconds() > MAX_REQUESTS;
    assumptions.add(
        "Node counts and the load (%s simulated requests) are assumed%s."
            .formatted(rate(), isRateReduced ? "; the load is low to keep a long run fast" : ""));
    slowedSystem()
        .ifPresent(
            system ->
                assumptions.add(
                    "To keep a long run fast, %s's election timeout is %s instead of 1s, so elections take longer and shorter faults cause none. Remove the %s section for real timing."
                        .formatted(system.role(), electionTimeout(), system.text(Setting.TIMING))));
    return assumptions;
  }

  String rate() {
    double rate = Math.min(MAX_RATE, MAX_REQUESTS / (double) duration.toSeconds());
    return BigDecimal.valueOf(rate).round(new MathContext(1, RoundingMode.DOWN)).toPlainString()
        + "/s";
  }

  /** The system whose heartbeat interval is lengthened, if any. */
  private Optional<SystemTerms> slowedSystem() {
    return inventory.systems().stream()
        .filter(each -> each.has(Setting.TIMING) && !heartbeat().equals(HEARTBEATS.get(0)))
        .findFirst();
  }

  private String electionTimeout() {
    return Quantities.duration(heartbeat().multipliedBy(10));
  }

  private Duration heartbeat() {
    return HEARTBEATS.stream()
        .filter(interval -> duration.dividedBy(interval) <= MAX_HEARTBEATS)
        .findFirst()
        .orElse(HEARTBEATS.get(HEARTBEATS.size() - 1));
  }

  void write(YamlWriter yaml) {
    topology(yaml);
    slowedSystem().ifPresent(system -> timing(yaml, system));
    inventory.sections().forEach(each -> yaml.blankLine().source(each + "\n"));
    application.ifPresent(each -> each.sections(yaml));
    yaml.blankLine().begin("workloads");
    application.ifPresentOrElse(
        each -> users(yaml, each), () -> inventory.systems().forEach(each -> clients(yaml, each)));
    yaml.end();
  }

  private void topology(YamlWriter yaml) {
    yaml.blankLine().begin("topology").begin("nodes");
    inventory.services().forEach(group -> hostNames(yaml, group));
    application.ifPresent(each -> each.nodes(yaml));
    inventory.sizes().keySet().stream()
        .filter(SystemTerms::isRole)
        .forEach(role -> group(yaml, role));
    yaml.item(new YamlFlow().put("role", "client")).end().end();
  }

  private void group(YamlWriter yaml, String role) {
    hostNames(yaml, role);
    yaml.item(new YamlFlow().put("role", role).put("count", inventory.nodes(role).size()));
    if (SystemTerms.of(role).has(Setting.PRIMARY)) {
      yaml.remark(role + "-0 starts as the primary");
    }
  }

  private void hostNames(YamlWriter yaml, String group) {
    for (String node : inventory.nodes(group)) {
      inventory.hosts().entrySet().stream()
          .filter(host -> host.getValue().equals(node) && !host.getKey().equals(node))
          .forEach(host -> yaml.comment(node + " is your " + host.getKey()));
    }
  }

  private void timing(YamlWriter yaml, SystemTerms system) {
    YamlFlow timing = new YamlFlow();
    system
        .words(Setting.HEARTBEAT_KEYS)
        .forEach(key -> timing.put(key, Quantities.duration(heartbeat())));
    timing.put(system.text(Setting.ELECTION_KEY), electionTimeout());
    yaml.blankLine().put(system.text(Setting.TIMING), timing);
  }

  private void users(YamlWriter yaml, ApplicationText users) {
    yaml.beginItem()
        .put("name", "users")
        .put("target", "services")
        .put("open", users.load(rate()).put("sessions", 20))
        .put("requests", new YamlFlow().put("timeout", users.timeout()))
        .put("start", firstElection())
        .end();
  }

  private void clients(YamlWriter yaml, SystemTerms system) {
    String target = SystemSchema.of(system.role()).target().orElseThrow().name();
    yaml.beginItem()
        .put("name", target + "-clients")
        .put("target", target)
        .put("open", new YamlFlow().put("rate", rate()).put("sessions", 20))
        .put("mix", new YamlFlow().put(system.text(Setting.READ), 1).put("write", 1))
        .put("start", firstElection())
        .end();
  }

  private String firstElection() {
    return Quantities.duration(
        slowedSystem().isPresent() ? heartbeat().multipliedBy(21) : Duration.ofSeconds(5));
  }
}
