package dev.skew.system.host.tools;

import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Columns;
import dev.skew.rehearse.shell.Dates;
import dev.skew.rehearse.shell.FileException;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Turn;
import dev.skew.rehearse.shell.VirtualFile;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** {@code ls} and {@code stat}. Permissions are not simulated, so all files have the usual mode. */
final class FileListing {

  static final List<ToolSpec> ALL =
      List.of(
          FileCall.tool(
              "ls",
              "list files",
              "[-l] [-a] [-h] [-S|-t] [-r] [-d] [PATH...]",
              Options.gnu("ls")
                  .flags("-l", "-a --all", "-A --almost-all", "-h --human-readable", "-S", "-t")
                  .flags("-r --reverse", "-d --directory", "-1")
                  .optionalValues("--color")
                  .unsupported("-R --recursive -i -s -F -n --sort --time-style")
                  .exitCode(2),
              FileListing::ls),
          FileCall.tool(
              "stat",
              "show the size and time of a file",
              "[-c FORMAT] PATH...",
              Options.gnu("stat").values("-c --format").unsupported("-f -t -L --printf"),
              FileListing::stat));

  private static final Pattern DIRECTIVE = Pattern.compile("%(.)");

  /** A file under the name with which it is listed. */
  private record Named(String name, VirtualFile file) {}

  private FileListing() {}

  private static Turn ls(FileCall ls) {
    List<String> operands = ls.operandsOrCurrentDirectory();
    List<Named> plain = new ArrayList<>();
    List<String> others = new ArrayList<>();
    for (String path : operands) {
      ls.files()
          .find(ls.call(), path)
          .filter(file -> !file.isDirectory() || ls.args().has("-d"))
          .ifPresentOrElse(file -> plain.add(new Named(path, file)), () -> others.add(path));
    }
    return ls.each(
            others,
            "access",
            path -> {
              boolean isFirst = plain.isEmpty() && others.indexOf(path) == 0;
              return Turn.done(
                  ShellAnswer.of(
                          (operands.size() > 1 ? (isFirst ? "" : "\n") + path + ":\n" : "")
                              + directory(ls, path))
                      .then(ShellAnswer.failure(0, note(ls, path))));
            })
        .andThen(answer -> Turn.done(ShellAnswer.of(rows(ls, plain)).then(answer)));
  }

  private static String directory(FileCall ls, String path) throws FileException {
    Arguments args = ls.args();
    List<Named> entries =
        new ArrayList<>(
            ls.files().list(ls.call(), path).stream()
                .filter(file -> args.has("-a") || args.has("-A") || !file.name().startsWith("."))
                .map(file -> new Named(file.name(), file))
                .toList());
    if (args.has("-a")) {
      entries.add(new Named(".", ls.get(path)));
      entries.add(new Named("..", ls.get(path + "/..")));
    }
    long kibibytes =
        entries.stream()
            .filter(each -> !each.file().isLink())
            .mapToLong(each -> (size(each.file()) + 4095) / 4096 * 4)
            .sum();
    String total = args.has("-h") ? Columns.humanSize(kibibytes << 10) : Long.toString(kibibytes);
    return (args.has("-l") ? "total " + total + "\n" : "") + rows(ls, entries);
  }

  private static String note(FileCall ls, String path) throws FileException {
    VirtualFile directory = ls.get(path);
    if (ls.args().has("-l") && directory.path().matches("/proc/\\d+/fd")) {
      return "ls: a target or inode that is not simulated is shown as " + Text.UNKNOWN;
    }
    long hidden = ls.inodes(directory);
    return hidden > 1
        ? "ls: " + path + " holds " + hidden + " files, which are not simulated one by one"
        : "";
  }

  private static String rows(FileCall ls, List<Named> entries) {
    Arguments args = ls.args();
    Comparator<Named> order =
        Comparator.<Named>comparingLong(each -> sortKey(args, each)).thenComparing(Named::name);
    List<Named> sorted =
        entries.stream().sorted(args.has("-r") ? order.reversed() : order).toList();
    if (!args.has("-l")) {
      String gap = ls.call().environment().isTerminal() && !args.has("-1") ? "  " : "\n";
      return sorted.stream()
          .map(Named::name)
          .collect(Collectors.joining(gap, "", sorted.isEmpty() ? "" : "\n"));
    }
    Function<Named, String> size =
        each ->
            args.has("-h")
                ? Columns.humanSize(size(each.file()))
                : Long.toString(size(each.file()));
    int sizeWidth = sorted.stream().map(size).mapToInt(String::length).max().orElse(1);
    int ownerWidth = sorted.stream().mapToInt(each -> each.file().owner().length()).max().orElse(1);
    StringBuilder out = new StringBuilder();
    for (Named each : sorted) {
      VirtualFile file = each.file();
      String owner = file.owner() + " ".repeat(ownerWidth - file.owner().length() + 1);
      out.append(mode(file) + (file.isDirectory() ? " 2 " : " 1 ") + owner + owner);
      out.append(" ".repeat(sizeWidth - size.apply(each).length()) + size.apply(each));
      out.append(Dates.format(file.modifiedNanos(), " %b %e %R ") + each.name());
      out.append(file.isLink() ? " -> " + file.target() : "").append('\n');
    }
    return out.toString();
  }

  private static long sortKey(Arguments args, Named entry) {
    if (args.has("-S")) {
      return -size(entry.file());
    }
    return args.has("-t") ? -entry.file().modifiedNanos() : 0;
  }

  static long size(VirtualFile file) {
    return file.isDirectory() ? 4096 : file.sizeBytes();
  }

  private static String mode(VirtualFile file) {
    if (file.isDirectory()) {
      return "drwxr-xr-x";
    }
    return file.isLink() ? "lrwx------" : "-rw-r--r--";
  }

  private static Turn stat(FileCall stat) throws OptionException {
    String format =
        stat.args()
            .value(
                "-c",
                "  File: %n\n  Size: %s\t%F\nAccess: (0%a/%A)  Uid: (%U)   Gid: (%G)\nModify: %y");
    if (!DIRECTIVE
        .matcher(format)
        .results()
        .allMatch(each -> "nsFaAUGyY%".contains(each.group(1)))) {
      throw stat.args().error("only the directives %n %s %F %a %A %U %G %y and %Y are supported");
    }
    return stat.each(
        stat.requiredOperands(),
        "statx",
        path -> {
          VirtualFile file = stat.get(path);
          return Turn.print(
              DIRECTIVE
                  .matcher(format)
                  .replaceAll(
                      each -> Matcher.quoteReplacement(directive(each.group(1), path, file))));
        });
  }

  private static String directive(String letter, String path, VirtualFile file) {
    return switch (letter) {
      case "n" -> path;
      case "s" -> Long.toString(size(file));
      case "F" -> typeOf(file);
      case "a" -> octalMode(file);
      case "A" -> mode(file);
      case "U", "G" -> file.owner();
      case "y" -> Dates.format(file.modifiedNanos(), "%F %T.%N %z");
      case "Y" -> Dates.format(file.modifiedNanos(), "%s");
      default -> "%";
    };
  }

  private static String typeOf(VirtualFile file) {
    if (file.isDirectory()) {
      return "directory";
    }
    return file.isLink() ? "symbolic link" : "regular file";
  }

  private static String octalMode(VirtualFile file) {
    if (file.isDirectory()) {
      return "755";
    }
    return file.isLink() ? "700" : "644";
  }
}
