package dev.skew.system.host.tools;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Dates;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Turn;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;

/** {@code ps}, with BSD and UNIX options. */
final class Ps {

  private static final Options OPTIONS =
      Options.gnu("ps")
          .flags("-e -A", "-a", "-x", "-f", "-w", "--no-headers --no-heading")
          .values("-o --format", "-p --pid", "-C", "-u -U --user", "--sort")
          .unsupported("-L -T -H --forest -l -F --ppid");

  static final ToolSpec SPEC =
      Node.tool(
          "ps",
          "list a node's processes",
          "aux [--sort=-%cpu|-%mem]\n-ef\n-eo pid,comm,%cpu,rss [-p PID] [-C NAME]",
          OPTIONS,
          Ps::run);

  /** A column; a negative width aligns it left. */
  private record Column(String title, int width, Function<Task, String> text) {}

  private Ps() {}

  private static Turn run(Node node, Arguments args) throws OptionException {
    // "ps -aux" means "ps aux": the x is not a user.
    boolean isDashedBsd = args.value("-u", "").matches("x[wf]*");
    String bsd = isDashedBsd ? "aux" : args.operand(0);
    boolean hasBsdFormat = bsd.endsWith("o");
    if (args.operands().size() > (hasBsdFormat ? 2 : 1) || !bsd.matches("[auxwf]*o?")) {
      throw args.error("of the BSD options, only aux and o are supported");
    }
    List<String> keys = hasBsdFormat ? args.operandsFrom(1) : args.values("-o");
    String format = formatOf(keys, bsd, args);
    List<Column> columns = new ArrayList<>();
    for (String key : format.split("[, ]+", -1)) {
      Column column = column(node, args, key.replaceFirst("=.*", ""));
      columns.add(
          key.contains("=")
              ? new Column(key.substring(key.indexOf('=') + 1), column.width(), column.text())
              : column);
    }
    List<Task> tasks =
        Task.list(node).stream()
            .filter(task -> isSelected(task, args, isDashedBsd))
            .sorted(order(args))
            .toList();
    boolean hasHeader =
        !args.has("--no-headers") && columns.stream().anyMatch(each -> !each.title().isEmpty());
    String out =
        (hasHeader ? row(columns, Column::title) + "\n" : "")
            + Text.lines(
                tasks.stream().map(task -> row(columns, column -> column.text().apply(task))));
    return Turn.done(new ShellAnswer(out, "", tasks.isEmpty() ? 1 : 0));
  }

  private static String formatOf(List<String> keys, String bsd, Arguments args) {
    if (!keys.isEmpty()) {
      return String.join(",", keys);
    }
    if (bsd.contains("u")) {
      return "user,pid,%cpu,%mem,vsz,rss,tty,stat,start,bsdtime,args";
    }
    return args.has("-f") ? "uid,pid,ppid,c,stime,tty,time,cmd" : "pid,tty,time,ucmd";
  }

  private static boolean isSelected(Task task, Arguments args, boolean isDashedBsd) {
    return isDashedBsd
        || args.has("-e")
        || !(args.has("-p") || args.has("-C") || args.has("-u"))
        || lists(args, "-p", Integer.toString(task.pid()))
        || lists(args, "-C", task.name())
        || lists(args, "-u", task.user());
  }

  private static boolean lists(Arguments args, String option, String value) {
    return List.of(String.join(",", args.values(option)).split("[,\\s]", -1)).contains(value);
  }

  private static Comparator<Task> order(Arguments args) throws OptionException {
    String key = args.value("--sort", "pid");
    Comparator<Task> order =
        switch (key.replaceFirst("^[-+]", "")) {
          case "pid" -> Comparator.comparingInt(Task::pid);
          case "%cpu", "pcpu" -> Comparator.comparingDouble(Task::cpus);
          case "%mem", "pmem", "rss" -> Comparator.comparingLong(Task::residentBytes);
          case "time", "cputime" -> Comparator.comparingLong(Task::cpuNanos);
          case "etime", "etimes" -> Comparator.comparingLong(Task::ageNanos);
          case "start_time", "start", "lstart" ->
              Comparator.comparingLong(Task::ageNanos).reversed();
          default ->
              throw args.error(
                  "sorting by " + key + " is not supported; use pid, %cpu, %mem, time or etime");
        };
    return key.startsWith("-") ? order.reversed() : order;
  }

  private static Column column(Node node, Arguments args, String key) throws OptionException {
    String title = key.toUpperCase(Locale.ROOT);
    return switch (key) {
      case "user", "uid" ->
          new Column(title, -8, task -> task.user().replaceFirst("(?<=.{7})..+", "+"));
      case "pid" -> new Column(title, 5, task -> Integer.toString(task.pid()));
      case "ppid" -> new Column(title, 5, task -> Integer.toString(task.process().parent()));
      case "%cpu", "pcpu" ->
          new Column(
              "%CPU",
              4,
              task -> Text.format("%.1f", 100 * task.cpus()).replaceFirst("(?<=\\d{3})\\.\\d", ""));
      case "c" ->
          new Column(title, 2, task -> Long.toString(Math.min(99, (long) (100 * task.cpus()))));
      case "%mem", "pmem" ->
          new Column("%MEM", 4, task -> Text.format("%.1f", task.memoryPercent(node)));
      case "vsz" -> new Column(title, 6, task -> Text.UNKNOWN);
      case "rss" -> new Column(title, 8, task -> Long.toString(task.residentBytes() / 1024));
      case "tty" -> new Column(title, -8, task -> "?");
      case "stat", "state", "s" ->
          new Column(key.equals("stat") ? title : "S", -4, task -> String.valueOf(task.state()));
      case "start", "stime" ->
          new Column(title, -5, task -> task.started(node, startFormat(node, task)));
      case "lstart" -> new Column("STARTED", 24, task -> task.started(node, "%c"));
      case "bsdtime" ->
          new Column(
              "TIME",
              6,
              task ->
                  Text.format(
                      "%d:%02d",
                      task.cpuNanos() / SimTime.MINUTE, task.cpuNanos() / SimTime.SECOND % 60));
      case "time", "cputime" -> new Column("TIME", 8, task -> clock(task.cpuNanos()));
      case "etime" ->
          new Column("ELAPSED", 11, task -> clock(task.ageNanos()).replaceFirst("^00:", ""));
      case "etimes" ->
          new Column("ELAPSED", 7, task -> Long.toString(task.ageNanos() / SimTime.SECOND));
      case "comm", "ucmd" -> new Column(key.equals("comm") ? "COMMAND" : "CMD", -15, Task::name);
      case "args", "command", "cmd" ->
          new Column(key.equals("cmd") ? title : "COMMAND", -27, Task::command);
      default ->
          throw args.error(
              "the column "
                  + key
                  + " is not supported; use pid, ppid, user, %cpu, %mem, rss, stat, etime, time, comm or args");
    };
  }

  private static String clock(long nanos) {
    long seconds = nanos / SimTime.SECOND;
    return (seconds < 86_400 ? "" : seconds / 86_400 + "-")
        + Text.format("%02d:%02d:%02d", seconds / 3600 % 24, seconds / 60 % 60, seconds % 60);
  }

  /** The time of a start today, the day of one this year, or the year. */
  private static String startFormat(Node node, Task task) {
    if (!task.started(node, "%Y").equals(Dates.format(node.dateNanos(), "%Y"))) {
      return "%Y";
    }
    return task.started(node, "%F").equals(Dates.format(node.dateNanos(), "%F")) ? "%R" : "%b%d";
  }

  private static String row(List<Column> columns, Function<Column, String> text) {
    return columns.stream()
        .map(column -> String.format(Locale.ROOT, "%" + column.width() + "s", text.apply(column)))
        .collect(Collectors.joining(" "))
        .stripTrailing();
  }
}
