package dev.skew.system.host.tools;

import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Columns;
import dev.skew.rehearse.shell.FileException;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Turn;
import dev.skew.rehearse.shell.VirtualFile;
import dev.skew.rehearse.shell.VirtualFiles;
import dev.skew.world.host.Filesystem;
import dev.skew.world.host.OperatingSystem;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code df} and {@code du}. */
final class DiskTools {

  private static final long BLOCK_BYTES = 4096;

  static final List<ToolSpec> ALL =
      List.of(
          FileCall.tool(
              "df",
              "show free space and inodes",
              "[-h] [-i] [-T] [-t TYPE] [-x TYPE] [--output=FIELD,...] [PATH...]",
              Options.gnu("df")
                  .flags("-h --human-readable", "-i --inodes", "-T --print-type", "-k", "-m")
                  .flags("-P --portability", "-l --local")
                  .values("-t --type", "-x --exclude-type")
                  .optionalValues("--output")
                  .unsupported("-H -B --block-size --total"),
              DiskTools::df),
          FileCall.tool(
              "du",
              "show what takes space or inodes",
              "[-h] [-s|-a|-d DEPTH] [-x] [--inodes] [PATH...]",
              Options.gnu("du")
                  .flags("-h --human-readable", "-s --summarize", "-a --all")
                  .flags("-x --one-file-system", "-c --total", "-k", "-m", "-b --bytes")
                  .flags("--inodes")
                  .values("-d --max-depth")
                  .unsupported("-B --block-size --exclude -t --threshold -S -L --time"),
              DiskTools::du));

  private DiskTools() {}

  private static Turn df(FileCall df) throws OptionException {
    OperatingSystem os = df.os().orElse(null);
    if (os == null) {
      return HostTools.notOnBastion(df.call());
    }
    Arguments args = df.args();
    if (args.values("-x").contains("ext4")
        || (args.has("-t") && !args.values("-t").contains("ext4"))) {
      throw args.error("no file systems processed");
    }

    List<Filesystem> shown =
        new ArrayList<>(args.operands().isEmpty() ? os.storage().filesystems() : List.of());
    StringBuilder errors = new StringBuilder();
    for (String path : args.operands()) {
      os.storage().filesystems().stream()
          .filter(each -> each.device().equals(path))
          .findFirst()
          .or(
              () ->
                  df.files()
                      .find(df.call(), path)
                      .map(file -> os.storage().filesystemOf(file.path())))
          .ifPresentOrElse(
              shown::add, () -> errors.append("df: " + path + ": No such file or directory\n"));
    }
    String out = listing(shown, args);
    return Turn.done(new ShellAnswer(out, errors.toString(), errors.isEmpty() ? 0 : 1));
  }

  private static String listing(List<Filesystem> shown, Arguments args) throws OptionException {
    if (shown.isEmpty()) {
      return "";
    }
    return args.has("--output") ? fields(shown, args) : table(shown, args);
  }

  private static String fields(List<Filesystem> shown, Arguments args) throws OptionException {
    List<String> names =
        List.of("source", "fstype", "size", "used", "avail", "pcent", "ipcent", "target");
    String size = sizeTitle(args);
    List<String> titles =
        List.of("Filesystem", "Type", size, "Used", "Avail", "Use%", "IUse%", "Mounted on");
    List<Integer> wanted =
        Stream.of(args.value("--output", "").split(",", -1)).map(names::indexOf).toList();
    if (wanted.contains(-1)) {
      throw args.error("--output supports only the fields " + String.join(",", names));
    }
    Columns table = new Columns(wanted.stream().map(titles::get).toArray(String[]::new));
    for (Filesystem each : shown) {
      long used = each.sizeBytes() - each.freeBytes();
      List<String> cells =
          List.of(
              each.device(),
              "ext4",
              amount(each.sizeBytes(), /* isCount= */ false, args),
              amount(used, /* isCount= */ false, args),
              amount(each.availableBytes(), /* isCount= */ false, args),
              percent(used, each.availableBytes()),
              percent(each.inodes() - each.freeInodes(), each.freeInodes()),
              each.mountpoint());
      table.add(wanted.stream().map(cells::get).toArray(String[]::new));
    }
    return table.render(wanted.size());
  }

  private static String sizeTitle(Arguments args) {
    if (args.has("-h")) {
      return "Size";
    }
    return args.has("-m") ? "1M-blocks" : "1K-blocks";
  }

  private static String percent(long used, long free) {
    return (long) Math.ceil(100.0 * (double) used / (double) (used + free)) + "%";
  }

  private static String table(List<Filesystem> shown, Arguments args) {
    List<String> titles = usageTitles(args);
    StringBuilder out = new StringBuilder(row(args, "Filesystem", "Type", titles, "Mounted on"));

    for (Filesystem each : shown) {
      boolean isInodes = args.has("-i");
      long total = isInodes ? each.inodes() : each.sizeBytes();
      long used = total - (isInodes ? each.freeInodes() : each.freeBytes());
      long free = isInodes ? each.freeInodes() : each.availableBytes();

      List<String> cells =
          List.of(
              amount(total, isInodes, args),
              amount(used, isInodes, args),
              amount(free, isInodes, args),
              percent(used, free));
      out.append(row(args, each.device(), "ext4", cells, each.mountpoint()));
    }
    return out.toString();
  }

  private static List<String> usageTitles(Arguments args) {
    if (args.has("-i")) {
      return List.of("Inodes", "IUsed", "IFree", "IUse%");
    }
    return args.has("-h")
        ? List.of("Size", "Used", "Avail", "Use%")
        : List.of(sizeTitle(args), "Used", "Available", "Use%");
  }

  private static String row(
      Arguments args, String device, String type, List<String> cells, String mountpoint) {
    int width = args.has("-h") ? 6 : 10;
    return Text.format("%-14s", device)
        + (args.has("-T") ? " " + type : "")
        + cells.subList(0, 3).stream()
            .map(cell -> " ".repeat(Math.max(1, width - cell.length())) + cell)
            .collect(Collectors.joining())
        + (args.has("-i") ? Text.format(" %5s ", cells.get(3)) : Text.format(" %4s ", cells.get(3)))
        + mountpoint
        + "\n";
  }

  private static String amount(long amount, boolean isCount, Arguments args) {
    if (args.has("-h")) {
      return Columns.humanSize(amount);
    }
    long blockBytes = args.has("-m") ? 1 << 20 : 1 << 10;
    long unit = isCount ? 1 : blockBytes;
    return Long.toString((amount + unit - 1) / unit);
  }

  private static Turn du(FileCall du) throws OptionException {
    Arguments args = du.args();
    long maxDepth = args.has("-s") ? 0 : args.number("-d", Long.MAX_VALUE);
    boolean isCount = args.has("--inodes") || args.has("-b");
    List<Long> totals = new ArrayList<>();
    Turn rows =
        du.each(
            du.operandsOrCurrentDirectory(),
            "access",
            path -> {
              Map<String, Long> usage = usage(du, path);
              List<VirtualFile> tree = new ArrayList<>(du.files().walk(du.call(), path));
              // A directory follows its contents.
              tree.sort(
                  Comparator.comparing(
                      file -> file.path().replaceFirst("/$", "") + "/" + Character.MAX_VALUE));
              totals.add(total(usage, du.get(path)));
              StringBuilder out = new StringBuilder();
              for (VirtualFile file : tree) {
                long depth = du.depth(path, file);
                boolean isListed = file.isDirectory() || args.has("-a") || depth == 0;
                if (isListed && depth <= maxDepth && usage.containsKey(file.path())) {
                  out.append(amount(total(usage, file), isCount, args));
                  out.append("\t" + du.displayPath(path, file) + "\n");
                }
              }
              return Turn.print(out.toString());
            });
    String total =
        args.has("-c")
            ? amount(totals.stream().mapToLong(each -> each).sum(), isCount, args) + "\ttotal\n"
            : "";
    return rows.andThen(
        answer -> Turn.done(answer.then(new ShellAnswer(total, "", answer.exitCode()))));
  }

  /** The usage of each file below a path, excluding directory contents. */
  private static Map<String, Long> usage(FileCall du, String path) throws FileException {
    Function<VirtualFile, String> mount =
        file -> VirtualFiles.isWithin(file.path(), "/proc") ? "/proc" : du.mountpoint(file.path());
    String top = mount.apply(du.get(path));
    Map<String, Long> usage = new TreeMap<>();
    for (VirtualFile file : du.files().walk(du.call(), path)) {
      if (!du.args().has("-x") || mount.apply(file).equals(top)) {
        long bytes = mount.apply(file).equals("/proc") ? 0 : file.sizeBytes();
        long allocated = (bytes + BLOCK_BYTES - 1) / BLOCK_BYTES * BLOCK_BYTES;
        long size = du.args().has("-b") ? bytes : allocated;
        usage.put(file.path(), du.args().has("--inodes") ? du.inodes(file) : size);
      }
    }
    return usage;
  }

  private static long total(Map<String, Long> usage, VirtualFile top) {
    return usage.entrySet().stream()
        .filter(each -> VirtualFiles.isWithin(each.getKey(), top.path()))
        .mapToLong(Map.Entry::getValue)
        .sum();
  }
}
