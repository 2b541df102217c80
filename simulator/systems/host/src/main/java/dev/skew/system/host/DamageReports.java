package dev.skew.system.host;

import dev.skew.rehearse.simulation.Cluster;
import dev.skew.world.fault.grammar.ChaosLine;
import dev.skew.world.fault.spi.FaultType;
import dev.skew.world.fault.spi.Flag;
import dev.skew.world.host.DamageEvent;
import dev.skew.world.host.DamageReport;

/** {@code chaos damage}, which tools record for a destructive command. It changes nothing. */
final class DamageReports {
  private static final Flag<String> TARGET = text("target", "the node or the object");
  private static final Flag<String> ACTION = text("action", "what the operator did");
  private static final Flag<String> CONSEQUENCE =
      text("consequence", "what follows on a real system");
  private static final Flag<Boolean> SIMULATED =
      Flag.toggle("simulated", "another command has had that effect");
  private static final Flag<Boolean> MINOR = Flag.toggle("minor", "the service stays intact");

  static final FaultType<DamageReport> TYPE =
      FaultType.of("", "damage", DamageReport.class)
          .atOnce()
          .withoutNodes()
          .with(TARGET, report -> report.damage().node())
          .with(ACTION, report -> report.damage().action())
          .with(CONSEQUENCE, report -> report.damage().consequence())
          .with(SIMULATED, report -> report.damage().isSimulated())
          .with(MINOR, report -> !report.damage().isSerious())
          .make(
              "record a destructive command, which counts as harm in a drill",
              args ->
                  new DamageReport(
                      new DamageEvent(
                          args.get(TARGET),
                          args.get(ACTION),
                          args.get(CONSEQUENCE),
                          args.get(SIMULATED),
                          !args.get(MINOR))))
          .phrase(
              "run {action} on {target}, with the consequence {consequence}"
                  + "[{simulated}, which is simulated][{minor}, but minor]")
          .apply(active -> active.get(Cluster.class).trace().record(active.fault().damage()));

  private DamageReports() {}

  private static Flag<String> text(String name, String help) {
    return new Flag<>(name, "TEXT", DamageReport::oneLine, ChaosLine::quote, null, help);
  }
}
