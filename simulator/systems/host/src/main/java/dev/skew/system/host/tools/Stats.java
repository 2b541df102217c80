package dev.skew.system.host.tools;

import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Dates;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Turn;
import dev.skew.world.host.Activity;
import dev.skew.world.host.Memory;
import dev.skew.world.node.DiskCounters;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * Tools that sample counters. A report without an interval before it covers the time since boot.
 */
final class Stats {

  private static final String HEADER =
      """
      procs -----------memory---------- ---swap-- -----io---- -system-- ------cpu-----
       r  b   swpd   free   buff  cache   si   so    bi    bo   in   cs us sy id wa st
      """;
  private static final String WIDE_HEADER =
      """
      --procs-- -----------------------memory---------------------- ---swap-- -----io---- -system-- --------cpu--------
         r    b         swpd         free         buff        cache   si   so    bi    bo   in   cs  us  sy  id  wa  st
      """;

  static final List<ToolSpec> ALL =
      List.of(
          Node.tool(
              "vmstat",
              "sample a node's memory, I/O and CPU",
              "[SECONDS [COUNT]]",
              Options.gnu("vmstat")
                  .flags("-n --one-header", "-w --wide")
                  .values("-S --unit")
                  .unsupported("-a -d -D -s -t -m -p -f"),
              Stats::vmstat),
          Node.tool(
              "iostat",
              "sample a node's disk latency and utilization",
              "[-x] [-d|-c] [-y] [SECONDS [COUNT]]",
              Options.gnu("iostat")
                  .flags("-x", "-d", "-c", "-k", "-m", "-y", "-z", "-t")
                  .unsupported("-h -p -N -o -s --human"),
              Stats::iostat),
          Node.tool(
              "mpstat",
              "sample a node's CPUs",
              "[-P ALL] [SECONDS [COUNT]]",
              Options.gnu("mpstat").flags("-u").values("-P"),
              Stats::mpstat),
          Pidstat.SPEC,
          Sar.SPEC);

  private Stats() {}

  private static Sampler sampler(Node node, Arguments args) throws OptionException {
    if (args.operand(0).matches("(/dev/)?(?!sda\\d?$)[a-z][\\w-]*")) {
      throw args.error("no device " + args.operand(0) + " is simulated; the disk is sda");
    }
    return new Sampler(
        node,
        args,
        args.operands().stream().filter(each -> !each.matches("(/dev/)?sda\\d?")).toList());
  }

  private static Turn vmstat(Node node, Arguments args) throws OptionException {
    long unit =
        switch (args.value("-S", "K")) {
          case "k" -> 1000;
          case "K" -> 1 << 10;
          case "m" -> 1_000_000;
          case "M" -> 1 << 20;
          default -> throw args.error("-S requires k, K, m or M (default is KiB)");
        };
    boolean isWide = args.has("-w");
    String row =
        isWide
            ? "%4.0f %4.0f            0 %12d %12d %12d    0    0 %5.0f %5.0f    -    - %3.0f %3.0f %3.0f %3.0f   0"
            : "%2.0f %2.0f      0 %6d %6d %6d    0    0 %5.0f %5.0f    -    - %2.0f %2.0f %2.0f %2.0f  0";
    return sampler(node, args)
        .run(
            /* skipsFirst= */ false,
            isWide ? WIDE_HEADER : HEADER,
            sample -> {
              Memory memory = node.os().memory();
              Activity tasks = node.os().activity();
              return String.format(
                  Locale.ROOT,
                  row,
                  tasks.running(),
                  tasks.blocked(),
                  memory.freeBytes() / unit,
                  memory.buffersBytes() / unit,
                  (memory.cachedBytes() + memory.reclaimableSlabBytes()) / unit,
                  sample.perSecond((double) sample.disk().readBytes() / 1024),
                  sample.perSecond((double) sample.disk().writtenBytes() / 1024),
                  sample.percent(sample.user()),
                  sample.percent(sample.system()),
                  sample.percent(sample.idle()),
                  sample.percent(sample.iowait()));
            });
  }

  /** Work is spread evenly, so all CPUs have the same figures. */
  private static Turn mpstat(Node node, Arguments args) throws OptionException {
    if (!args.value("-P", "ALL").equals("ALL")) {
      throw args.error("only -P ALL is supported");
    }
    List<String> cpus =
        IntStream.range(-1, args.has("-P") ? node.os().spec().cores() : 0)
            .mapToObj(cpu -> cpu < 0 ? "all" : Integer.toString(cpu))
            .toList();
    return sampler(node, args)
        .runWithAverage(
            Sampler.banner(node)
                + Sampler.time(node)
                + "     CPU    %usr   %nice    %sys %iowait    %irq   %soft  %steal  %guest  %gnice   %idle\n",
            (time, sample) ->
                Text.lines(
                    cpus.stream()
                        .map(
                            cpu ->
                                Text.format(
                                    "%s %7s %7.2f    0.00 %7.2f %7.2f    0.00    0.00    0.00    0.00    0.00 %7.2f",
                                    time,
                                    cpu,
                                    sample.percent(sample.user()),
                                    sample.percent(sample.system()),
                                    sample.percent(sample.iowait()),
                                    sample.percent(sample.idle())))));
  }

  private static Turn iostat(Node node, Arguments args) throws OptionException {
    return sampler(node, args)
        .run(
            args.has("-y"),
            Sampler.banner(node),
            sample ->
                (args.has("-t") ? Dates.format(node.dateNanos(), "%D %T%n") : "")
                    + (args.has("-c") || !args.has("-d") ? cpu(sample) : "")
                    + (args.has("-d") || !args.has("-c")
                        ? device(sample, args).replace("kB", args.has("-m") ? "MB" : "kB")
                        : ""));
  }

  private static String cpu(Sample sample) {
    return "avg-cpu:  %user   %nice %system %iowait  %steal   %idle\n"
        + Text.format(
            "        %7.2f    0.00 %7.2f %7.2f    0.00 %7.2f\n\n",
            sample.percent(sample.user()),
            sample.percent(sample.system()),
            sample.percent(sample.iowait()),
            sample.percent(sample.idle()));
  }

  /** Requests are never merged or discarded, and flushes count as writes. */
  private static String device(Sample sample, Arguments args) {
    DiskCounters disk = sample.disk();
    double unit = args.has("-m") ? 1 << 20 : 1 << 10;
    double read = (double) disk.readBytes() / unit;
    double written = (double) disk.writtenBytes() / unit;
    if (!args.has("-x")) {
      return "Device             tps    kB_read/s    kB_wrtn/s    kB_dscd/s    kB_read    kB_wrtn    kB_dscd\n"
          + Text.format(
              "sda           %8.2f %12.2f %12.2f         0.00 %10.0f %10.0f          0\n\n",
              sample.perSecond((double) (disk.reads() + disk.writes())),
              sample.perSecond(read),
              sample.perSecond(written),
              read,
              written);
    }
    return "Device            r/s     rkB/s   rrqm/s  %rrqm r_await rareq-sz     w/s     wkB/s   wrqm/s  %wrqm w_await wareq-sz     d/s     dkB/s   drqm/s  %drqm d_await dareq-sz     f/s f_await  aqu-sz  %util\n"
        + "sda          "
        + requests(sample, disk.reads(), disk.readBytes(), disk.readNanos(), unit)
        + requests(sample, disk.writes(), disk.writtenBytes(), disk.writeNanos(), unit)
        + requests(sample, 0, 0, 0, unit)
        + Text.format(
            "    0.00    0.00 %7.2f %6.2f\n\n",
            sample.perSecond((double) disk.weightedNanos() / 1e9),
            Math.min(100, sample.perSecond((double) disk.busyNanos() / 1e7)));
  }

  private static String requests(Sample sample, long count, long bytes, long nanos, double unit) {
    return Text.format(
        " %7.2f %9.2f     0.00   0.00 %7.2f %8.2f",
        sample.perSecond((double) count),
        sample.perSecond((double) bytes / unit),
        Sample.ratio((double) nanos / 1e6, (double) count),
        Sample.ratio((double) bytes / 1024, (double) count));
  }
}
