package dev.skew.system.host.tools;

import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Turn;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** {@code pidstat}. It lists the selected processes, or those that use the resource. */
record Pidstat(Node node, Arguments args) {

  static final ToolSpec SPEC =
      Node.tool(
          "pidstat",
          "sample the CPU or memory use of a node's processes",
          "[-u|-r] [-p PID] [SECONDS [COUNT]]",
          Options.gnu("pidstat").flags("-u", "-r").values("-p").unsupported("-d -w -t -C -G -h -l"),
          (node, args) -> new Pidstat(node, args).run());

  private static final String CPU =
      "      UID       PID    %usr %system  %guest   %wait    %CPU   CPU  Command\n";
  private static final String MEMORY =
      "      UID       PID  minflt/s  majflt/s     VSZ     RSS   %MEM  Command\n";

  private Turn run() throws OptionException {
    if (args.has("-u") && args.has("-r")) {
      throw args.error("only one of -u and -r at a time is supported");
    }
    Map<Integer, Long> first = args.operands().isEmpty() ? Map.of() : cpuNanos();
    Map<Integer, Long> previous = new TreeMap<>(first);
    String titles = args.has("-r") ? MEMORY : CPU;
    return new Sampler(node, args, args.operands())
        .runWithAverage(
            Sampler.banner(node) + Sampler.time(node) + titles,
            (time, sample) -> {
              boolean isAverage = time.equals(Sampler.AVERAGE);
              String rows = rows(time, sample, isAverage ? first : previous);
              previous.putAll(cpuNanos());
              // The mean of the resident size is not tracked.
              if (!isAverage) {
                return rows;
              }
              return args.has("-r") ? "" : "\n" + time + titles + rows;
            });
  }

  private Map<Integer, Long> cpuNanos() {
    Map<Integer, Long> all = new TreeMap<>();
    Task.list(node).forEach(task -> all.put(task.pid(), task.cpuNanos()));
    return all;
  }

  private String rows(String time, Sample sample, Map<Integer, Long> before) {
    StringBuilder out = new StringBuilder();
    for (Task task : Task.list(node)) {
      long used = Math.max(0, task.cpuNanos() - before.getOrDefault(task.pid(), 0L));
      if (args.has("-p") ? isSelected(task) : args.has("-r") || used > 0) {
        String figures =
            args.has("-r")
                ? Text.format(
                    "        -         -       - %7d %6.2f",
                    task.residentBytes() >> 10, task.memoryPercent(node))
                : Text.format(
                    "      -       -    0.00       - %7.2f     -",
                    sample.perSecond((double) used / 1e7));
        out.append(Text.format("%s        - %9d %s  %s\n", time, task.pid(), figures, task.name()));
      }
    }
    return out.toString();
  }

  private boolean isSelected(Task task) {
    List<String> pids = List.of(args.value("-p", "").split(",", -1));
    return pids.contains("ALL") || pids.contains(Integer.toString(task.pid()));
  }
}
