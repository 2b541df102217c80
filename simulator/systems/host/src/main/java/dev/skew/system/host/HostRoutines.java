package dev.skew.system.host;

import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.rehearse.tune.CatalogEvent;
import dev.skew.rehearse.tune.RoutineCatalog;
import dev.skew.rehearse.tune.RoutineCatalog.Action;
import dev.skew.world.fault.grammar.ChaosLine;
import dev.skew.world.host.HostFault;
import java.util.List;

/** Causes the harmless conditions of machines that {@code routine.yaml} lists. */
final class HostRoutines {

  private HostRoutines() {}

  static List<CatalogEvent> all() {
    return new RoutineCatalog(HostRoutines.class, "routine.yaml", "hosts")
        .onAllSystems("iowait", iowait())
        .onAllSystems("cpu-burst", cpuBurst())
        .onAllSystems("page-cache", pageCache())
        .onAllSystems("temporary-file", temporaryFile())
        .events();
  }

  /** Each waiting process turns the idle time of one CPU into iowait. */
  private static Action iowait() {
    return Action.of(
        "idle CPUs wait for a backup that reads the disk",
        backup(1).then(backup(2)).then(backup(3)).then(backup(4)));
  }

  private static ChaosLine backup(int number) {
    return onFirstHost(
        chaos(HostFault.IoHog.class).with("process", "backup-" + number).with("depth", 1));
  }

  private static Action cpuBurst() {
    return Action.of(
        "a scheduled job uses all CPUs of a host for a minute",
        onFirstHost(
            chaos(HostFault.CpuHog.class)
                .with("process", "compress-logs")
                .with("threads", "${cores}")));
  }

  private static Action pageCache() {
    return Action.of(
        "the page cache has taken the free memory",
        writeFile("archiver", "${0.03*cacheable}MiB/s", "${cacheable}MiB"));
  }

  /** The variable {@code disk} is in GiB, and 5% of a GiB is 51 MiB. */
  private static Action temporaryFile() {
    return Action.of(
        "a temporary file takes 5% of a disk for 10m",
        writeFile("dump", "${0.5*disk}MiB/s", "${51*disk}MiB"));
  }

  private static ChaosLine writeFile(String process, String rate, String size) {
    return onFirstHost(
        chaos(HostFault.LogGrowth.class)
            .with("process", process)
            .with("rate", rate)
            .with("limit", size));
  }

  private static ChaosLine onFirstHost(ChaosLine fault) {
    return fault.on("${first}").with("duration", "${duration}");
  }
}
