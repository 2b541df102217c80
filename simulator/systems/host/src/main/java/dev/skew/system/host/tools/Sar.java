package dev.skew.system.host.tools;

import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Turn;
import dev.skew.world.host.Activity;
import dev.skew.world.host.Memory;
import dev.skew.world.host.NetworkCounters;
import dev.skew.world.node.DiskCounters;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** {@code sar}, with an interval. No collector runs, so there is no history. */
record Sar(Node node, Arguments args) {

  static final ToolSpec SPEC =
      Node.tool(
          "sar",
          "sample a node's CPU, memory, disk and network",
          "[-u] [-q] [-r] [-d] [-n DEV,EDEV,ETCP] SECONDS [COUNT]",
          Options.gnu("sar")
              .flags("-u", "-q", "-r", "-d", "-p --pretty")
              .values("-n")
              .unsupported("-A -B -b -e -F -f -H -h -I -i -o -P -S -s -v -W -w -y --human"),
          (node, args) -> new Sar(node, args).run());

  private static final String NONE = Text.UNKNOWN;

  /**
   * One table, whose cells are strings, integers or doubles.
   *
   * @param isGauge whether it shows the current state, so that its average is the mean of its rows
   */
  private record Report(String titles, boolean isGauge, Function<Sample, List<Object>> cells) {}

  private Turn run() throws OptionException {
    if (args.operands().isEmpty()) {
      throw args.error(
          "reading history is not supported; give an interval, as in sar 1 5, or query Prometheus");
    }
    List<Report> reports = reports();
    boolean isSingle = reports.size() == 1;
    List<List<List<Object>>> rows =
        reports.stream().<List<List<Object>>>map(each -> new ArrayList<>()).toList();
    return new Sampler(node, args, args.operands())
        .runWithAverage(
            Sampler.banner(node).stripTrailing()
                + "\n"
                + (isSingle ? titles(Sampler.time(node), reports.get(0)) : ""),
            (time, sample) -> {
              StringBuilder out = new StringBuilder();
              for (int i = 0; i < reports.size(); i++) {
                Report report = reports.get(i);
                boolean isMean = report.isGauge() && time.equals(Sampler.AVERAGE);
                List<Object> cells = isMean ? mean(rows.get(i)) : report.cells().apply(sample);
                rows.get(i).add(cells);
                out.append(isSingle ? "" : titles(time, report)).append(line(time, cells));
              }
              return out.toString();
            });
  }

  private List<Report> reports() throws OptionException {
    List<Report> reports = new ArrayList<>();
    if (args.has("-u") || Stream.of("-r", "-q", "-d", "-n").noneMatch(args::has)) {
      reports.add(new Report("CPU %user %nice %system %iowait %steal %idle", false, Sar::cpu));
    }
    if (args.has("-r")) {
      reports.add(
          new Report(
              "kbmemfree kbavail kbmemused %memused kbbuffers kbcached", true, sample -> memory()));
    }
    if (args.has("-q")) {
      reports.add(
          new Report("runq-sz plist-sz ldavg-1 ldavg-5 ldavg-15 blocked", true, sample -> queue()));
    }
    if (args.has("-d")) {
      reports.add(
          new Report("DEV tps rkB/s wkB/s dkB/s areq-sz aqu-sz await %util", false, Sar::disk));
    }
    for (String keywords : args.values("-n")) {
      for (String keyword : keywords.toUpperCase(Locale.ROOT).split(",", -1)) {
        reports.add(network(keyword));
      }
    }
    return reports;
  }

  private Report network(String keyword) throws OptionException {
    return switch (keyword) {
      case "DEV" -> new Report("IFACE rxpck/s txpck/s rxkB/s txkB/s", false, Sar::traffic);
      case "EDEV" ->
          new Report("IFACE rxerr/s txerr/s coll/s rxdrop/s txdrop/s", false, Sar::errors);
      case "ETCP" ->
          new Report("atmptf/s estres/s retrans/s isegerr/s orsts/s", false, Sar::tcpErrors);
      default -> throw args.error("-n " + keyword + " is not supported; use DEV, EDEV or ETCP");
    };
  }

  private static List<Object> cpu(Sample sample) {
    return List.of(
        "all",
        sample.percent(sample.user()),
        0.0,
        sample.percent(sample.system()),
        sample.percent(sample.iowait()),
        0.0,
        sample.percent(sample.idle()));
  }

  private List<Object> memory() {
    Memory memory = node.os().memory();
    long used =
        memory.totalBytes()
            - memory.freeBytes()
            - memory.buffersBytes()
            - memory.cachedBytes()
            - memory.slabBytes();
    return List.of(
        memory.freeBytes() >> 10,
        memory.availableBytes() >> 10,
        used >> 10,
        100.0 * (double) used / (double) memory.totalBytes(),
        memory.buffersBytes() >> 10,
        memory.cachedBytes() >> 10);
  }

  private List<Object> queue() {
    Activity tasks = node.os().activity();
    return List.of(
        Math.round(tasks.running()),
        NONE,
        tasks.load1(),
        tasks.load5(),
        tasks.load15(),
        Math.round(tasks.blocked()));
  }

  private static List<Object> disk(Sample sample) {
    DiskCounters disk = sample.disk();
    double requests = (double) (disk.reads() + disk.writes());
    return List.of(
        "sda",
        sample.perSecond(requests),
        sample.perSecond((double) disk.readBytes() / 1024),
        sample.perSecond((double) disk.writtenBytes() / 1024),
        0.0,
        Sample.ratio((double) (disk.readBytes() + disk.writtenBytes()) / 1024, requests),
        sample.perSecond((double) disk.weightedNanos() / 1e9),
        Sample.ratio((double) (disk.readNanos() + disk.writeNanos()) / 1e6, requests),
        Math.min(100, sample.perSecond((double) disk.busyNanos() / 1e7)));
  }

  private static List<Object> traffic(Sample sample) {
    NetworkCounters network = sample.network();
    return List.of(
        "eth0",
        sample.perSecond((double) network.receivedPackets()),
        sample.perSecond((double) network.sentPackets()),
        sample.perSecond((double) network.receivedBytes() / 1024),
        sample.perSecond((double) network.sentBytes() / 1024));
  }

  private static List<Object> errors(Sample sample) {
    return List.of(
        "eth0",
        sample.perSecond((double) sample.receiveErrors()),
        sample.perSecond((double) sample.sendErrors()),
        0.0,
        sample.perSecond((double) sample.network().receiveDrops()),
        sample.perSecond((double) sample.network().sendDrops()));
  }

  private static List<Object> tcpErrors(Sample sample) {
    return List.of(
        NONE,
        NONE,
        sample.perSecond((double) sample.network().retransmissions()),
        sample.perSecond((double) sample.network().checksumErrors()),
        NONE);
  }

  private static List<Object> mean(List<List<Object>> rows) {
    return IntStream.range(0, rows.get(0).size()).mapToObj(column -> mean(rows, column)).toList();
  }

  private static Object mean(List<List<Object>> rows, int column) {
    Object first = rows.get(0).get(column);
    if (first instanceof String) {
      return first;
    }
    double mean =
        rows.stream()
            .mapToDouble(row -> ((Number) row.get(column)).doubleValue())
            .average()
            .orElseThrow();
    return first instanceof Long ? (Object) Math.round(mean) : (Object) mean;
  }

  private static String titles(String time, Report report) {
    return "\n" + line(time, List.of(report.titles().split(" ")));
  }

  private static String line(String time, List<?> cells) {
    return cells.stream()
        .map(
            cell ->
                cell instanceof Double number
                    ? Text.format(" %9.2f", number)
                    : Text.format(" %9s", cell))
        .collect(Collectors.joining("", Text.format("%-11s", time), "\n"));
  }
}
