package dev.skew.system.host.tools;

import dev.skew.kernel.SimTime;
import dev.skew.observe.table.Machine;
import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.FileException;
import dev.skew.rehearse.shell.FileSource;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.Turn;
import dev.skew.rehearse.shell.VirtualFile;
import dev.skew.world.fault.grammar.ChaosLine;
import dev.skew.world.host.Activity;
import dev.skew.world.host.Memory;
import dev.skew.world.host.NetworkCounters;
import dev.skew.world.host.NetworkInterface;
import dev.skew.world.host.OperatingSystem;
import dev.skew.world.node.DiskCounters;
import dev.skew.world.topology.NodeId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The files below {@code /proc} and {@code /sys}, and those in {@code /etc} that name hosts. */
record KernelFiles(Hosts hosts) implements FileSource {

  private static final String CLOCK_SOURCE = "/sys/devices/system/clocksource/clocksource0/";

  private static final String OS_RELEASE =
      """
    PRETTY_NAME="Debian GNU/Linux 12 (bookworm)"
    NAME="Debian GNU/Linux"
    VERSION_ID="12"
    VERSION_CODENAME=bookworm
    ID=debian
    """;

  @Override
  public List<VirtualFile> files(@Nullable NodeId host) {
    Map<String, Supplier<String>> files = new LinkedHashMap<>();
    files.put("/etc/hostname", () -> (host == null ? SystemTools.BASTION : host.name()) + "\n");
    files.put("/etc/hosts", this::hostNames);
    files.put("/etc/os-release", () -> OS_RELEASE);
    if (host != null) {
      OperatingSystem os = hosts.premises().operatingSystem(host);
      addProc(files, os);
      files.put(CLOCK_SOURCE + "available_clocksource", () -> "tsc\n");
      files.put(CLOCK_SOURCE + "current_clocksource", () -> "tsc\n");
      interfaceValues(os.network())
          .forEach(
              (name, value) -> files.put("/sys/class/net/eth0/" + name, () -> value.get() + "\n"));
    }
    long now = hosts.premises().dateNanos(host);
    return files.entrySet().stream()
        .map(each -> VirtualFile.text(each.getKey(), now, each.getValue()))
        .toList();
  }

  @Override
  public Optional<Turn> write(Call call, String path, String text, boolean isAppend)
      throws FileException {
    NodeId host = call.host();
    if (host == null || !path.startsWith("/proc/sys/")) {
      return Optional.empty();
    }
    String key = path.substring("/proc/sys/".length()).replace('/', '.');
    return Optional.of(set(new Node(hosts, host, call), key, text.strip()));
  }

  /** Changes a kernel parameter. */
  static Turn set(Node node, String key, String value) throws FileException {
    if (!key.matches("fs\\.file-max|net(\\.netfilter)?\\.nf_conntrack_max")) {
      throw FileException.unsupported(
          "Skew can set only net.netfilter.nf_conntrack_max and fs.file-max");
    }
    if (!value.matches("[1-9]\\d{0,8}")) {
      throw new FileException("Invalid argument (expected a number from 1 to 999999999)");
    }
    HostAction.Limit limit =
        key.startsWith("fs") ? HostAction.Limit.FILES : HostAction.Limit.CONNECTIONS;
    return node.run(ChaosLine.chaos(new HostAction.SetLimit(limit, Integer.parseInt(value))));
  }

  private void addProc(Map<String, Supplier<String>> files, OperatingSystem os) {
    Activity activity = os.activity();
    double uptime = (double) (hosts.premises().nowNanos() - os.server().poweredNanos()) / 1e9;
    double idleBeforeRun = Math.max(0, -os.server().poweredNanos()) / 1e9 * os.spec().cores();
    parameters(os)
        .forEach(
            (key, value) -> files.put("/proc/sys/" + key.replace('.', '/'), () -> value + "\n"));
    files.put(
        "/proc/uptime",
        () -> Text.format("%.2f %.2f\n", uptime, idleBeforeRun + activity.idleSeconds()));
    files.put("/proc/cpuinfo", () -> processors(os.spec().cores()));
    files.put("/proc/mounts", () -> mounts(os));
    files.put("/proc/diskstats", () -> diskStatistics(os));
    files.put("/proc/net/dev", () -> devices(os.network()));
    files.put("/proc/pressure/cpu", () -> pressure(activity.cpuStallSeconds()));
    files.put("/proc/pressure/io", () -> pressure(activity.ioStallSeconds()));
    files.put("/proc/pressure/memory", () -> pressure(activity.memoryStallSeconds()));
    files.put("/proc/meminfo", () -> meminfo(os.memory()));
    files.put("/proc/loadavg", () -> load(os.activity()));
  }

  private String hostNames() {
    Stream<NodeId> nodes = hosts.premises().machines().stream().map(Machine::id);
    return "127.0.0.1\tlocalhost\n" + Text.lines(nodes.map(id -> Hosts.address(id) + "\t" + id));
  }

  private static String processors(int count) {
    return Text.lines(IntStream.range(0, count).mapToObj(cpu -> "processor\t: " + cpu + "\n"));
  }

  private static String mounts(OperatingSystem os) {
    return Text.lines(
        os.storage().filesystems().stream()
            .map(each -> each.device() + " " + each.mountpoint() + " ext4 rw,relatime 0 0"));
  }

  private static String load(Activity tasks) {
    return Text.format(
        "%.2f %.2f %.2f %.0f/- -\n", tasks.load1(), tasks.load5(), tasks.load15(), tasks.running());
  }

  private static String diskStatistics(OperatingSystem os) {
    DiskCounters disk = os.disk();
    return Text.format(
        "   8       0 sda %d 0 %d %d %d 0 %d %d %d %d %d\n",
        disk.reads(),
        disk.readBytes() / 512,
        disk.readNanos() / SimTime.MILLISECOND,
        disk.writes(),
        disk.writtenBytes() / 512,
        disk.writeNanos() / SimTime.MILLISECOND,
        os.diskRequestsInFlight(),
        disk.busyNanos() / SimTime.MILLISECOND,
        disk.weightedNanos() / SimTime.MILLISECOND);
  }

  private static Map<String, Supplier<Object>> interfaceValues(NetworkInterface nic) {
    Map<String, Supplier<Object>> values = new LinkedHashMap<>();
    values.put("operstate", () -> "up");
    values.put("mtu", () -> 1500);
    values.put("duplex", () -> nic.hasErrors() ? "half" : "full");
    values.put("statistics/rx_bytes", () -> nic.counters().receivedBytes());
    values.put("statistics/rx_packets", () -> nic.counters().receivedPackets());
    values.put("statistics/rx_dropped", () -> nic.counters().receiveDrops());
    values.put("statistics/rx_errors", nic::receiveErrors);
    values.put("statistics/tx_bytes", () -> nic.counters().sentBytes());
    values.put("statistics/tx_packets", () -> nic.counters().sentPackets());
    values.put("statistics/tx_dropped", () -> nic.counters().sendDrops());
    values.put("statistics/tx_errors", nic::sendErrors);
    return values;
  }

  private static String devices(NetworkInterface nic) {
    NetworkCounters counters = nic.counters();
    return "Inter-|   Receive                                                |  Transmit\n"
        + " face |bytes    packets errs drop fifo frame compressed multicast|bytes    packets errs drop fifo colls carrier compressed\n"
        + Text.format(
            "  eth0: %7d %7d %4d %4d    0     0          0         0 %8d %7d %4d %4d    0     0       0          0\n",
            counters.receivedBytes(),
            counters.receivedPackets(),
            nic.receiveErrors(),
            counters.receiveDrops(),
            counters.sentBytes(),
            counters.sentPackets(),
            nic.sendErrors(),
            counters.sendDrops());
  }

  /** The total is in microseconds. The moving averages and full stalls are not simulated. */
  private static String pressure(double stallSeconds) {
    return Text.format(
        "some avg10=- avg60=- avg300=- total=%.0f\nfull avg10=- avg60=- avg300=- total=-\n",
        stallSeconds * 1e6);
  }

  /** The kernel parameters, by their sysctl names. */
  static Map<String, String> parameters(OperatingSystem os) {
    Map<String, String> all = new LinkedHashMap<>();
    all.put("fs.file-max", Integer.toString(os.spec().maxFiles()));
    all.put("fs.file-nr", os.openFiles() + "\t0\t" + os.spec().maxFiles());
    all.put("net.netfilter.nf_conntrack_count", Long.toString(os.trackedConnections()));
    all.put("net.netfilter.nf_conntrack_max", Integer.toString(os.spec().maxConnections()));
    return all;
  }

  private static String meminfo(Memory memory) {
    return line("MemTotal", memory.totalBytes())
        + line("MemFree", memory.freeBytes())
        + line("MemAvailable", memory.availableBytes())
        + line("Buffers", memory.buffersBytes())
        + line("Cached", memory.cachedBytes())
        + line("SwapTotal", 0)
        + line("SwapFree", 0)
        + line("AnonPages", memory.anonymousBytes())
        + line("Slab", memory.slabBytes())
        + line("SReclaimable", memory.reclaimableSlabBytes());
  }

  private static String line(String name, long bytes) {
    return Text.format("%-15s %8d kB\n", name + ":", bytes >> 10);
  }
}
