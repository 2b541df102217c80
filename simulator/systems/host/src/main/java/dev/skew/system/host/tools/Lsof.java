package dev.skew.system.host.tools;

import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Turn;
import dev.skew.rehearse.shell.VirtualFiles;
import dev.skew.world.host.Neighbor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** {@code lsof}: the logs, listening sockets and other descriptors that processes hold. */
record Lsof(Node node, Arguments args) {

  private static final int MAX_ROWS = 5000;

  private static final Options OPTIONS =
      Options.gnu("lsof")
          .flags("-n", "-P", "-t", "-a", "-w")
          .values("-p", "-c", "-s")
          .optionalValues("-i")
          .unsupported("-u -d -F -r");

  static final ToolSpec SPEC =
      Node.tool(
          "lsof",
          "list a node's open files",
          "[-t] [FILE...]\n[-p PID] [-c NAME]\n-i [:PORT] [-sTCP:LISTEN]\n+L1",
          OPTIONS,
          (node, args) -> new Lsof(node, args).run());

  private record Open(Task task, int descriptor, String type, String size, String name) {}

  private Turn run() throws OptionException {
    if (!args.value("-s", "TCP:LISTEN").equalsIgnoreCase("TCP:LISTEN")) {
      throw args.error("only -sTCP:LISTEN is supported");
    }
    List<Predicate<Open>> selections = selections();
    List<Open> rows = new ArrayList<>();
    StringBuilder notes = new StringBuilder();
    for (Task task : Task.list(node)) {
      int count = descriptors(node, task);
      List<Open> selected =
          IntStream.range(0, Math.min(count, MAX_ROWS))
              .mapToObj(files(node, task))
              .filter(
                  open ->
                      !args.has("-s")
                          || !open.type().equals("IPv4")
                          || open.name().endsWith("(LISTEN)"))
              .filter(
                  open ->
                      selections.isEmpty()
                          || (args.has("-a")
                              ? selections.stream().allMatch(each -> each.test(open))
                              : selections.stream().anyMatch(each -> each.test(open))))
              .toList();
      rows.addAll(selected);
      if (count > MAX_ROWS && selected.size() >= MAX_ROWS) {
        notes.append(
            Text.format(
                "lsof: %s (PID %d) has %d open files; showing %d\n",
                task.name(), task.pid(), count, MAX_ROWS));
      }
    }
    if (rows.isEmpty()) {
      return Turn.fail(1, "");
    }
    if (args.has("-t")) {
      return Turn.print(
          Text.lines(rows.stream().map(open -> Integer.toString(open.task().pid())).distinct()));
    }
    String out =
        "COMMAND       PID   USER    FD    TYPE DEVICE     SIZE/OFF NODE NAME\n"
            + Text.lines(rows.stream().map(Lsof::row));
    return Turn.done(ShellAnswer.of(out).then(ShellAnswer.failure(0, notes.toString())));
  }

  private static String row(Open open) {
    return Text.format(
        "%-11.11s %5d %6s %4d%c %7s      - %12s %4s %s",
        open.task().name(),
        open.task().pid(),
        open.task().user(),
        open.descriptor(),
        open.type().equals("REG") ? 'w' : 'u',
        open.type(),
        open.size(),
        open.type().equals("IPv4") ? "TCP" : Text.UNKNOWN,
        open.name());
  }

  private List<Predicate<Open>> selections() throws OptionException {
    List<Predicate<Open>> selections = new ArrayList<>();
    for (String pids : args.values("-p")) {
      List<String> listed = List.of(pids.split(",", -1));
      selections.add(open -> listed.contains(Integer.toString(open.task().pid())));
    }
    args.values("-c")
        .forEach(prefix -> selections.add(open -> open.task().name().startsWith(prefix)));
    String address = args.value("-i", "");
    for (String operand : args.operands()) {
      if (operand.equals("+L1")) {
        selections.add(open -> open.name().endsWith("(deleted)"));
      } else if (args.has("-i") && operand.matches("(?i)(tcp)?:\\d+|tcp")) {
        address = operand;
      } else if (!operand.matches("\\+[Dd]")) {
        String path = VirtualFiles.resolve(node.call(), operand);
        selections.add(
            open -> open.type().equals("REG") && VirtualFiles.isWithin(open.name(), path));
      }
    }
    if (!address.matches("(?i)(tcp)?(:\\d+)?")) {
      throw args.error("only -i [TCP][:PORT] is supported");
    }
    boolean isAnyPort = !address.contains(":");
    String port = address.replaceFirst("(?i)tcp", "") + " (LISTEN)";
    if (args.has("-i")) {
      selections.add(
          open -> open.name().endsWith(port) || (isAnyPort && open.type().equals("IPv4")));
    }
    return selections;
  }

  static int descriptors(Node node, Task task) {
    return task.kind() == Task.Kind.SERVER
        ? node.os().server().usage().descriptors()
        : neighbor(node, task).map(Neighbor::descriptors).orElse(0);
  }

  /** The link target of each of a process's descriptors in {@code /proc}. */
  static IntFunction<String> targets(Node node, Task task) {
    IntFunction<Open> files = files(node, task);
    return descriptor -> {
      Open open = files.apply(descriptor);
      return open.type().equals("IPv4") ? "socket:[" + Text.UNKNOWN + "]" : open.name();
    };
  }

  /** The files by descriptor. Known ones follow the standard streams, and connections come last. */
  private static IntFunction<Open> files(Node node, Task task) {
    List<Open> files = new ArrayList<>();
    Neighbor writer = neighbor(node, task).orElse(null);
    if (writer != null && writer.hasLog()) {
      String log = writer.path() + (writer.file().isEmpty() ? " (deleted)" : "");
      files.add(new Open(task, 3, "REG", Long.toString(writer.diskBytes()), log));
    }
    for (Sockets.Listener each : Sockets.listeners(node)) {
      if (each.process().equals(task)) {
        String address = "*:" + each.port() + " (LISTEN)";
        files.add(new Open(task, 3 + files.size(), "IPv4", "0t0", address));
      }
    }
    int firstConnection = firstConnectionOf(task, node, writer);
    return descriptor -> {
      if (descriptor >= 3 && descriptor < 3 + files.size()) {
        return files.get(descriptor - 3);
      }
      return descriptor >= firstConnection
          ? new Open(task, descriptor, "IPv4", "0t0", Text.UNKNOWN + " (ESTABLISHED)")
          : new Open(task, descriptor, "unknown", Text.UNKNOWN, Text.UNKNOWN);
    };
  }

  private static int firstConnectionOf(Task task, Node node, @Nullable Neighbor writer) {
    if (task.kind() == Task.Kind.SERVER) {
      return node.os().server().usage().openFiles();
    }
    return writer == null ? Integer.MAX_VALUE : writer.descriptors() - writer.agent().connections();
  }

  static Optional<Neighbor> neighbor(Node node, Task task) {
    return node.os().neighbors().stream()
        .filter(each -> each.isProcess() && each.pid() == task.pid())
        .findFirst();
  }
}
