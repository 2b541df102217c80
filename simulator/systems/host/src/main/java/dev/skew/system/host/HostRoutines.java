package dev.skew.system.host;

import dev.skew.rehearse.tune.CatalogEvent;
import dev.skew.rehearse.tune.RoutineCatalog;
import dev.skew.rehearse.tune.RoutineCatalog.Action;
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
        onFirstHost("io-hog --process backup-1 --depth 1"),
        onFirstHost("io-hog --process backup-2 --depth 1"),
        onFirstHost("io-hog --process backup-3 --depth 1"),
        onFirstHost("io-hog --process backup-4 --depth 1"));
  }

  private static Action cpuBurst() {
    return Action.of(
        "a scheduled job uses all CPUs of a host for a minute",
        onFirstHost("cpu-hog --process compress-logs --threads ${cores}"));
  }

  private static Action pageCache() {
    return Action.of(
        "the page cache has taken the free memory",
        onFirstHost(
            "log-growth --process archiver --rate ${0.03*cacheable}MiB/s --limit ${cacheable}MiB"));
  }

  /** The variable {@code disk} is in GiB, and 5% of a GiB is 51 MiB. */
  private static Action temporaryFile() {
    return Action.of(
        "a temporary file takes 5% of a disk for 10m",
        onFirstHost("log-growth --process dump --rate ${0.5*disk}MiB/s --limit ${51*disk}MiB"));
  }

  private static String onFirstHost(String fault) {
    return "chaos host " + fault + " --nodes ${first} --duration ${duration}";
  }
}
