package dev.skew.system.host.tools;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.shell.FileSource;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.VirtualFile;
import dev.skew.world.host.Activity;
import dev.skew.world.host.Memory;
import dev.skew.world.host.NetworkCounters;
import dev.skew.world.host.NetworkInterface;
import dev.skew.world.host.OperatingSystem;
import dev.skew.world.node.DiskCounters;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The files below {@code /proc} and {@code /sys}, and those in {@code /etc} that name hosts. */
record KernelFiles(Hosts hosts) implements FileSource {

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
    long now = hosts.premises().dateNanos(host);
    List<VirtualFile> files = new ArrayList<>();
    files.add(
        VirtualFile.text(
            "/etc/hostname", now, () -> (host == null ? SystemTools.BASTION : host.name()) + "\n"));
    files.add(
        VirtualFile.text(
            "/etc/hosts",
            now,
            () ->
                "127.0.0.1\tlocalhost\n"
                    + Text.lines(
                        hosts.premises().machines().stream()
                            .map(each -> Hosts.address(each.id()) + "\t" + each.id()))));
    files.add(VirtualFile.text("/etc/os-release", now, () -> OS_RELEASE));
    if (host != null) {
      OperatingSystem os = hosts.premises().operatingSystem(host);
      parameters(os)
          .forEach(
              (key, value) ->
                  files.add(
                      VirtualFile.text(
                          "/proc/sys/" + key.replace('.', '/'), now, () -> value + "\n")));
      files.addAll(counters(os, now));
      files.addAll(interfaceFiles(os.network(), now));
      files.add(VirtualFile.text("/proc/meminfo", now, () -> meminfo(os.memory())));
      files.add(
          VirtualFile.text(
              "/proc/loadavg",
              now,
              () ->
                  Text.format(
                      "%.2f %.2f %.2f %.0f/- -\n",
                      os.activity().load1(),
                      os.activity().load5(),
                      os.activity().load15(),
                      os.activity().running())));
    }
    return files;
  }

  private List<VirtualFile> counters(OperatingSystem os, long now) {
    Activity activity = os.activity();
    double uptime = (double) (hosts.premises().nowNanos() - os.server().poweredNanos()) / 1e9;
    return List.of(
        VirtualFile.text(
            "/proc/uptime", now, () -> Text.format("%.2f %.2f\n", uptime, activity.idleSeconds())),
        VirtualFile.text(
            "/proc/cpuinfo",
            now,
            () ->
                Text.lines(
                    IntStream.range(0, os.spec().cores())
                        .mapToObj(cpu -> "processor\t: " + cpu + "\n"))),
        VirtualFile.text(
            "/proc/mounts",
            now,
            () ->
                Text.lines(
                    os.storage().filesystems().stream()
                        .map(
                            each ->
                                each.device()
                                    + " "
                                    + each.mountpoint()
                                    + " ext4 rw,relatime 0 0"))),
        VirtualFile.text("/proc/diskstats", now, () -> diskStatistics(os)),
        VirtualFile.text("/proc/net/dev", now, () -> devices(os.network())),
        VirtualFile.text("/proc/pressure/cpu", now, () -> pressure(activity.cpuStallSeconds())),
        VirtualFile.text("/proc/pressure/io", now, () -> pressure(activity.ioStallSeconds())),
        VirtualFile.text(
            "/proc/pressure/memory", now, () -> pressure(activity.memoryStallSeconds())));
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

  private static List<VirtualFile> interfaceFiles(NetworkInterface nic, long now) {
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
    return values.entrySet().stream()
        .map(
            each ->
                VirtualFile.text(
                    "/sys/class/net/eth0/" + each.getKey(),
                    now,
                    () -> each.getValue().get() + "\n"))
        .toList();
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
