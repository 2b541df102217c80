package dev.skew.world.host;

import dev.skew.kernel.RandomSource;
import dev.skew.kernel.Seed;
import dev.skew.world.node.DiskUsage;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The process IDs of a host, and the programs and files that it has from the start. None of them
 * depends on the faults of the run.
 *
 * @param firstPid the ID of the first process beside the server
 * @param archives old files in the server's data directory, by relative path
 * @param filler the name of the file with which a fault fills the data filesystem
 * @param seed selects the agent that a fault takes over
 */
public record Inventory(
    int serverPid,
    int firstPid,
    List<Agent> agents,
    List<DiskUsage> archives,
    String filler,
    Seed seed) {

  /** An inventory that is the same for every host and seed. */
  public static final Inventory FIXED =
      new Inventory(800, 21_000, List.of(), List.of(), "backup.tar", new Seed(0));

  private static final int AGENTS = 5;
  private static final int ARCHIVES = 2;

  /** A busy agent leaves at least this much of a limit to the server. */
  private static final int HEADROOM = 25_000;

  private static final List<String> SUBJECTS =
      List.of(
          "asset", "backup", "billing", "config", "event", "index", "license", "patch", "policy",
          "report", "trace", "usage");
  private static final List<String> JOBS =
      List.of("agent", "export", "relay", "scan", "sync", "worker");
  private static final List<String> COMMANDS =
      List.of(
          "/usr/bin/%s",
          "/usr/local/bin/%s --daemon",
          "/opt/%1$s/bin/%1$s run",
          "/usr/local/bin/%s --interval 30s",
          "/opt/%1$s/bin/%1$s --log-level info");
  private static final List<String> FILES =
      List.of(
          "backup-%d.tar",
          "dump-%d.gz",
          "export-%d.zip",
          "core.%d",
          "before-upgrade-%d.tgz",
          "support-%d.tar.xz",
          "copy-%d.bak");

  /**
   * A resource of which one agent steadily holds over 80%, which is harmless but raises a warning.
   */
  public enum Strain {
    NONE,
    FILES,
    CONNECTIONS
  }

  /** A host without agents, whose process IDs depend on its seed. */
  public static Inventory bare(Seed seed) {
    RandomSource random = seed.fork("pids", "").random();
    return new Inventory(
        600 + random.nextInt(8000),
        11_000 + random.nextInt(17_000),
        List.of(),
        List.of(),
        FIXED.filler,
        seed);
  }

  /**
   * A host with agents and old archives, from which the culprits of faults are indistinguishable by
   * name.
   */
  public static Inventory furnished(Seed seed, HostSpec spec, Strain strain) {
    RandomSource random = seed.fork("inventory", "").random();
    List<String> names = distinct(AGENTS, () -> pick(SUBJECTS, random) + "-" + pick(JOBS, random));
    int busy = random.nextInt(AGENTS);
    int firstLog = random.nextInt(2);
    List<Agent> agents = new ArrayList<>();
    for (int i = 0; i < AGENTS; i++) {
      agents.add(
          agent(names.get(i), i % 2 == firstLog, i == busy ? strain : Strain.NONE, spec, random));
    }
    List<String> files =
        distinct(
            ARCHIVES + 1,
            () -> String.format(Locale.ROOT, pick(FILES, random), 1000 + random.nextInt(9000)));
    long maxBytes =
        Math.min(
            200L << 20,
            (spec.dataDiskBytes() > 0 ? spec.dataDiskBytes() : spec.diskBytes()) / 1000);
    List<DiskUsage> archives =
        files.stream()
            .skip(1)
            .map(name -> new DiskUsage(name, 1 + random.nextLong(maxBytes + 1), 1))
            .toList();
    Inventory pids = bare(seed);
    return new Inventory(pids.serverPid, pids.firstPid, agents, archives, files.get(0), seed);
  }

  private static Agent agent(
      String name, boolean hasLog, Strain strain, HostSpec spec, RandomSource random) {
    int connections =
        strain == Strain.CONNECTIONS
            ? most(Math.min(spec.maxConnections(), spec.maxFiles() / 2), random)
            : 0;
    return new Agent(
        name,
        pick(COMMANDS, random).formatted(name),
        (6L << 20) + random.nextLong(18L << 20),
        5 + random.nextInt(40) + (strain == Strain.FILES ? most(spec.maxFiles(), random) : 0),
        connections + random.nextInt(3),
        hasLog ? Agent.Output.LOG : Agent.Output.SPOOL,
        hasLog ? (1L << 20) + random.nextLong(40L << 20) : 2 + random.nextInt(400));
  }

  /**
   * A random number from 82% to 87% of a limit; 0 if the rest might not be enough for the server.
   */
  private static int most(int limit, RandomSource random) {
    int held = (int) (limit * (0.82 + 0.05 * random.nextDouble()));
    return limit - held < HEADROOM ? 0 : held;
  }

  private static List<String> distinct(int count, Supplier<String> draw) {
    Set<String> drawn = new LinkedHashSet<>();
    while (drawn.size() < count) {
      drawn.add(draw.get());
    }
    return List.copyOf(drawn);
  }

  private static String pick(List<String> pool, RandomSource random) {
    return pool.get(random.nextInt(pool.size()));
  }
}
