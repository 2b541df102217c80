package dev.skew.system.host.tools;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Columns;
import dev.skew.rehearse.shell.Dates;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Turn;
import dev.skew.world.host.Activity;
import dev.skew.world.host.Memory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongFunction;

/** {@code top} in batch mode, {@code uptime} and {@code free}. */
final class Top {

  private static final double MEBIBYTE = 1 << 20;

  static final List<ToolSpec> ALL =
      List.of(
          Node.tool(
              "top",
              "show a node's load and busiest processes",
              "-b [-n COUNT] [-d SECONDS] [-o %MEM] [-p PID] [-u USER]",
              Options.gnu("top")
                  .flags("-b --batch", "-c --cmdline-toggle")
                  .values(
                      "-n --iterations", "-d --delay", "-o --sort-override", "-p --pid", "-u -U")
                  .optionalValues("-w --width")
                  .unsupported("-H -1 -i -E -e"),
              Top::top),
          Node.tool(
              "uptime",
              "show a node's uptime and load",
              "[-s|-p]",
              Options.gnu("uptime").flags("-s --since", "-p --pretty"),
              (node, args) -> Turn.print(uptimeAsRequested(args, node))),
          Node.tool(
              "free",
              "show a node's memory",
              "[-h|-m|-g]",
              Options.gnu("free")
                  .flags("-h --human", "-b --bytes", "-k --kibi", "-m --mebi", "-g --gibi")
                  .flags("-t --total")
                  .unsupported("-s -c -w -l --si"),
              Top::free));

  private Top() {}

  private static String uptimeAsRequested(Arguments args, Node node) {
    if (args.has("-s")) {
      return Dates.format(node.bootDateNanos(), "%F %T");
    }
    return args.has("-p") ? pretty(node.uptimeNanos() / SimTime.MINUTE) : uptime(node);
  }

  private static String pretty(long minutes) {
    List<String> parts = new ArrayList<>();
    List<String> units = List.of("day", "hour", "minute");
    long[] amounts = {minutes / 1440, minutes / 60 % 24, minutes % 60};
    for (int i = 0; i < amounts.length; i++) {
      if (amounts[i] > 0) {
        parts.add(amounts[i] + " " + units.get(i) + (amounts[i] == 1 ? "" : "s"));
      }
    }
    return "up " + (parts.isEmpty() ? "0 minutes" : String.join(", ", parts));
  }

  static String uptime(Node node) {
    long minutes = node.uptimeNanos() / SimTime.MINUTE;
    long days = minutes / 1440;
    String up =
        (days == 0 ? "" : days + (days == 1 ? " day, " : " days, "))
            + (minutes % 1440 < 60
                ? minutes % 60 + " min"
                : Text.format("%2d:%02d", minutes / 60 % 24, minutes % 60));
    Activity activity = node.os().activity();
    return Text.format(
        " %s up %s,  1 user,  load average: %.2f, %.2f, %.2f",
        Dates.format(node.dateNanos(), "%T"),
        up,
        activity.load1(),
        activity.load5(),
        activity.load15());
  }

  private static Turn top(Node node, Arguments args) throws OptionException {
    Comparator<Task> order =
        switch (args.value("-o", "%CPU").replaceFirst("^\\+", "")) {
          case "%CPU" -> Comparator.comparingDouble(Task::cpus);
          case "%MEM", "RES" -> Comparator.comparingLong(Task::residentBytes);
          default -> throw args.error("only sorting by %CPU, %MEM or RES is supported");
        };
    return Sampler.repeat(
        node,
        (long) Text.number(args, args.value("-n", "1"), 1, 1000),
        Text.seconds(Text.number(args, args.value("-d", "3"), 0.1, 3600)),
        () -> {
          List<Task> tasks = Task.list(node).stream().sorted(order.reversed()).toList();
          return summary(node, tasks)
              + "\n    PID USER      PR  NI    VIRT    RES    SHR S  %CPU  %MEM     TIME+ COMMAND\n"
              + Text.lines(
                  tasks.stream()
                      .filter(task -> isSelected(task, args))
                      .map(task -> row(node, task, args.has("-c"))));
        });
  }

  private static boolean isSelected(Task task, Arguments args) {

    return (!args.has("-p") || Text.list(args, "-p").contains(Integer.toString(task.pid())))
        && args.value("-u", task.user()).equals(task.user());
  }

  private static String summary(Node node, List<Task> tasks) {
    long running = tasks.stream().filter(task -> task.state() == 'R').count();
    long stopped = tasks.stream().filter(task -> task.state() == 'T').count();
    Activity.Modes cpu = node.os().activity().lastSecond();
    Memory memory = node.os().memory();
    return "top -"
        + uptime(node)
        + "\n"
        + Text.format(
            "Tasks: %3d total, %3d running, %3d sleeping, %3d stopped,   0 zombie\n",
            tasks.size(), running, tasks.size() - running - stopped, stopped)
        + Text.format(
            "%%Cpu(s):%5.1f us,%5.1f sy,  0.0 ni,%5.1f id,%5.1f wa,  0.0 hi,  0.0 si,  0.0 st\n",
            100 * cpu.user(),
            100 * cpu.system(),
            Math.max(0, 100 * (1 - cpu.user() - cpu.system() - cpu.iowait())),
            100 * cpu.iowait())
        + Text.format(
            "MiB Mem : %8.1f total, %8.1f free, %8.1f used, %8.1f buff/cache\n",
            (double) memory.totalBytes() / MEBIBYTE,
            (double) memory.freeBytes() / MEBIBYTE,
            (double) usedBytes(memory) / MEBIBYTE,
            (double) cacheBytes(memory) / MEBIBYTE)
        + Text.format(
            "MiB Swap:      0.0 total,      0.0 free,      0.0 used. %8.1f avail Mem\n",
            (double) memory.availableBytes() / MEBIBYTE);
  }

  private static String row(Node node, Task task, boolean showsCommand) {
    long kibibytes = task.residentBytes() >> 10;
    long hundredths = task.cpuNanos() / (10 * SimTime.MILLISECOND);
    return Text.format(
        "%7d %-9s 20   0       - %6s      - %c %5.1f %5.1f %3d:%02d.%02d %s",
        task.pid(),
        task.user(),
        kibibytes < 1_000_000
            ? Long.toString(kibibytes)
            : Text.format("%.1fg", (double) kibibytes / MEBIBYTE),
        task.state(),
        100 * task.cpus(),
        task.memoryPercent(node),
        hundredths / 6000,
        hundredths / 100 % 60,
        hundredths % 100,
        showsCommand ? task.command() : task.name());
  }

  private static long usedBytes(Memory memory) {
    return memory.totalBytes() - memory.availableBytes();
  }

  private static long cacheBytes(Memory memory) {
    return memory.buffersBytes() + memory.cachedBytes() + memory.reclaimableSlabBytes();
  }

  private static Turn free(Node node, Arguments args) {
    Memory memory = node.os().memory();
    int shift = unitShift(args);
    LongFunction<String> text =
        bytes ->
            args.has("-h")
                ? Columns.humanSize(bytes) + (bytes < 1024 ? "B" : "i")
                : Long.toString(bytes >> shift);
    String none = text.apply(0);
    return Turn.print(
        "               total        used        free      shared  buff/cache   available\n"
            + Text.format(
                "Mem:    %12s%12s%12s%12s%12s%12s\n",
                text.apply(memory.totalBytes()),
                text.apply(usedBytes(memory)),
                text.apply(memory.freeBytes()),
                none,
                text.apply(cacheBytes(memory)),
                text.apply(memory.availableBytes()))
            + Text.format("Swap:   %12s%12s%12s\n", none, none, none)
            + (args.has("-t")
                ? Text.format(
                    "Total:  %12s%12s%12s\n",
                    text.apply(memory.totalBytes()),
                    text.apply(usedBytes(memory)),
                    text.apply(memory.freeBytes()))
                : ""));
  }

  private static int unitShift(Arguments args) {
    if (args.has("-g")) {
      return 30;
    }
    if (args.has("-m")) {
      return 20;
    }
    return args.has("-b") ? 0 : 10;
  }
}
