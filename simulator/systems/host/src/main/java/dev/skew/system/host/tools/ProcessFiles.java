package dev.skew.system.host.tools;

import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.FileSource;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.VirtualFile;
import dev.skew.rehearse.shell.VirtualFiles;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The directories of processes below {@code /proc}. */
record ProcessFiles(Hosts hosts) implements FileSource {

  /** A longer listing would exceed the shell's limit of output. */
  private static final int MAX_DESCRIPTORS = 200_000;

  @Override
  public List<VirtualFile> files(@Nullable NodeId host) {
    return List.of();
  }

  @Override
  public List<VirtualFile> filesAt(@Nullable NodeId host, String path) {
    if (host == null || !VirtualFiles.isWithin(path, "/proc")) {
      return List.of();
    }
    Node node = new Node(hosts, host, new Call("cat", List.of(), "", host, 0));
    long now = node.dateNanos();
    List<VirtualFile> files = new ArrayList<>();
    for (Task task : Task.list(node)) {
      String top = "/proc/" + task.pid();
      files.add(VirtualFile.text(top + "/comm", now, () -> task.name() + "\n"));
      files.add(VirtualFile.text(top + "/status", now, () -> status(task)));
      if (task.kind() == Task.Kind.SERVER) {
        files.add(
            VirtualFile.text(
                top + "/limits", now, () -> limits(node.os().spec().maxServerFiles())));
      }
      int count = Lsof.descriptors(node, task);
      if (count > 0 && count <= MAX_DESCRIPTORS) {
        files.add(VirtualFile.directory(top + "/fd", now));
        if (VirtualFiles.isWithin(path, top + "/fd")) {
          IntFunction<String> targets = Lsof.targets(node, task);
          for (int fd : numbers(path.substring((top + "/fd").length()), count).toArray()) {
            VirtualFile link = VirtualFile.link(top + "/fd/" + fd, now, targets.apply(fd));
            files.add(link.withOwner(task.user()));
          }
        }
      }
    }
    return files;
  }

  /** The descriptors that the rest of a path selects: all, or the one that it names. */
  private static IntStream numbers(String rest, int count) {
    return rest.matches("/\\d{1,9}")
        ? IntStream.of(Integer.parseInt(rest.substring(1))).filter(each -> each < count)
        : IntStream.range(0, rest.isEmpty() ? count : 0);
  }

  private static String status(Task task) {
    String state =
        switch (task.state()) {
          case 'R' -> "running";
          case 'D' -> "disk sleep";
          case 'T' -> "stopped";
          default -> "sleeping";
        };
    return Text.format(
        "Name:\t%s\nState:\t%c (%s)\nPid:\t%d\nVmRSS:\t%8d kB\nVmSwap:\t       0 kB\n",
        task.name(), task.state(), state, task.pid(), task.residentBytes() >> 10);
  }

  private static String limits(int files) {
    return "Limit                     Soft Limit           Hard Limit           Units\n"
        + Text.format("Max open files            %-20d %-20d files\n", files, files);
  }
}
