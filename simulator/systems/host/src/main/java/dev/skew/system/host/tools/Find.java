package dev.skew.system.host.tools;

import static dev.skew.kernel.Checks.check;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.FileException;
import dev.skew.rehearse.shell.Input;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.Steps;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Turn;
import dev.skew.rehearse.shell.VirtualFile;
import dev.skew.rehearse.shell.VirtualFiles;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code find}, with tests that must all hold. */
final class Find {

  private static final Pattern SIZE = Pattern.compile("([-+]?)(\\d{1,9})([ckMG]?)");

  private static final Pattern DIRECTIVE = Pattern.compile("%[pfhsu]|\\\\[nt0]");

  private static final Options OPTIONS =
      Options.gnu("find")
          .flags("-print", "-print0", "-delete", "-xdev -mount", "-not")
          .values("-name", "-iname", "-path", "-type", "-size", "-maxdepth", "-mindepth", "-mtime")
          .values("-mmin", "-user", "-printf")
          .unsupported("-execdir -o -or -newer -perm -ls -prune -regex -empty -atime -ctime");

  static final ToolSpec SPEC =
      new ToolSpec(
              "find",
              "search for files",
              """
  find [PATH...] [-name GLOB] [-type f|d] [-size +100M] [-mtime +7] [-maxdepth N] [! TEST]
  find [PATH...] [TEST...] -delete
  find [PATH...] [TEST...] -exec COMMAND {} +
  """,
              ToolSpec.EVERYWHERE,
              session -> call -> start(session, call))
          .completing(OPTIONS);

  private Find() {}

  /** Separates a final {@code -exec} from the options. */
  private static Turn start(ToolSpec.Session session, Call call) {
    List<String> words = call.words();
    int exec = words.contains("-exec") ? words.indexOf("-exec") : words.size();
    List<String> command = words.subList(Math.min(exec + 1, words.size()), words.size());
    int end = Math.max(command.indexOf(";"), command.indexOf("+"));
    if (exec < words.size() && end < 1) {
      return Turn.fail(1, "find: missing argument to `-exec'");
    }
    if (end < command.size() - 1) {
      return Turn.fail(1, "find: -exec is supported only at the end");
    }
    List<String> tests =
        words.subList(0, exec).stream().map(word -> word.equals("!") ? "-not" : word).toList();
    return OPTIONS.run(
        call.withWords(tests),
        args -> run(new FileCall(session.hosts(), session.files(), call, args), command, session));
  }

  /** Runs a command that ends with {@code ;} for each path, or with {@code +} for all at once. */
  private static Turn execute(
      ToolSpec.Session session, Call call, List<String> command, List<String> paths) {
    boolean isBatch = command.get(command.size() - 1).equals("+");
    List<List<String>> batches =
        isBatch && !paths.isEmpty() ? List.of(paths) : paths.stream().map(List::of).toList();
    return Steps.each(
        batches,
        batch -> {
          List<String> words =
              command.subList(1, command.size() - 1).stream()
                  .flatMap(
                      word ->
                          word.contains("{}")
                              ? batch.stream().map(path -> word.replace("{}", path))
                              : Stream.of(word))
                  .toList();
          return session
              .run(
                  new Call(
                      command.get(0),
                      words,
                      Input.of(""),
                      call.host(),
                      call.depth() + 1,
                      call.environment()))
              .andThen(answer -> Turn.done(isBatch ? answer : answer.withExitCode(0)));
        });
  }

  private static String format(String template, VirtualFile file, String path) {
    return DIRECTIVE
        .matcher(template)
        .replaceAll(
            match ->
                Matcher.quoteReplacement(
                    switch (match.group()) {
                      case "%p" -> path;
                      case "%f" -> file.name();
                      case "%h" ->
                          path.contains("/") ? path.substring(0, path.lastIndexOf('/')) : ".";
                      case "%s" -> Long.toString(FileListing.size(file));
                      case "%u" -> file.owner();
                      default -> match.group().translateEscapes();
                    }));
  }

  private static void check(Arguments args) throws OptionException {
    if (!DIRECTIVE.matcher(args.value("-printf", "")).replaceAll("").matches("[^%\\\\]*")) {
      throw args.error("-printf supports only %p, %f, %h, %s, %u, \\n and \\t");
    }
    if (args.operands().stream().anyMatch(List.of("(", ")")::contains)) {
      throw args.error("parentheses are not supported");
    }
    if (!args.values("-type").stream().allMatch(type -> type.matches("[fd]"))) {
      throw args.error("only -type f and -type d are supported");
    }
    if (!args.values("-size").stream().allMatch(SIZE.asMatchPredicate())) {
      throw args.error("invalid argument to -size; expected a size such as +100M");
    }
    if (!Stream.of("-mtime", "-mmin")
        .flatMap(test -> args.values(test).stream())
        .allMatch(age -> age.matches("[-+]?\\d{1,9}"))) {
      throw args.error("invalid argument to -mtime or -mmin; expected a number such as +7");
    }
  }

  private static Turn run(FileCall find, List<String> command, ToolSpec.Session session)
      throws OptionException {
    Arguments args = find.args();
    check(args);
    long minDepth = args.number("-mindepth", 0);
    long maxDepth = args.number("-maxdepth", Long.MAX_VALUE);
    return find.each(
        find.operandsOrCurrentDirectory(),
        "access",
        path -> {
          List<VirtualFile> found =
              find.files().walk(find.call(), path).stream()
                  .filter(file -> isOnFilesystem(find, path, file))
                  .filter(file -> find.depth(path, file) >= minDepth)
                  .filter(file -> find.depth(path, file) <= maxDepth)
                  .toList();
          List<VirtualFile> matched =
              found.stream()
                  .filter(file -> matches(find, file, find.displayPath(path, file)))
                  .toList();
          List<String> paths = matched.stream().map(file -> find.displayPath(path, file)).toList();
          boolean removesFiles =
              args.value("-type", "").equals("f")
                  && String.join(" ", command).matches("rm( -r?f)? \\{} .");
          List<VirtualFile> hiding =
              found.stream()
                  .filter(file -> find.depth(path, file) < maxDepth && find.hidesFiles(file))
                  .filter(file -> !args.value("-type", "").equals("d"))
                  .toList();
          if (args.has("-delete") || removesFiles) {
            return delete(find, paths, hiding);
          }
          if (!command.isEmpty()) {
            return execute(session, find.call(), command, paths);
          }
          String template = args.value("-printf", args.has("-print0") ? "%p\\0" : "%p\\n");
          String note = selectsAllFiles(args) ? omitted(find, hiding) : "";
          if (!note.isEmpty() && !template.matches(".*%[pf].*")) {
            return Turn.fail(1, note + "find: counting them is not supported; use du --inodes");
          }
          String out =
              matched.stream()
                  .map(file -> format(template, file, find.displayPath(path, file)))
                  .collect(Collectors.joining());
          return Turn.done(new ShellAnswer(out, note, 0));
        });
  }

  private static boolean selectsAllFiles(Arguments args) {
    return args.inOrder().stream()
        .allMatch(each -> each.name().matches("-(print.*|delete|xdev|type|m..depth)"));
  }

  /** Names the directories whose files are not listed, the fullest first. */
  private static String omitted(FileCall find, List<VirtualFile> directories) {
    return Text.lines(
        directories.stream()
            .sorted(Comparator.comparingLong(find::inodes).reversed())
            .map(
                each ->
                    "find: Skew does not list the %sfiles in %s"
                        .formatted(
                            find.inodes(each) > 1 ? find.inodes(each) + " " : "", each.path())));
  }

  /** Files without names cannot be tested, so they are deleted only if all files are. */
  private static Turn delete(FileCall find, List<String> matched, List<VirtualFile> hiding) {
    boolean isAll = selectsAllFiles(find.args());
    Set<String> paths = new LinkedHashSet<>(matched);
    hiding.stream().filter(each -> isAll).forEach(each -> paths.add(each.path()));
    Set<String> absolute =
        paths.stream()
            .map(path -> VirtualFiles.resolve(find.call(), path))
            .collect(Collectors.toSet());
    List<String> removable = new ArrayList<>();
    Turn checked =
        find.each(
            List.copyOf(paths),
            "delete",
            path -> {
              if (!find.files().walk(find.call(), path).stream()
                  .allMatch(file -> absolute.contains(file.path()))) {
                throw new FileException("Directory not empty");
              }
              removable.add(path);
              return Turn.print("");
            });
    Turn untested =
        isAll || hiding.isEmpty()
            ? Turn.print("")
            : Turn.fail(
                1, omitted(find, hiding) + "find: testing them is not supported; use rm -r");
    return Steps.each(
        List.of(checked, untested, new Removal(find, removable, "deleted").run()), turn -> turn);
  }

  private static boolean isOnFilesystem(FileCall find, String top, VirtualFile file) {
    return !find.args().has("-xdev")
        || find.mountpoint(file.path())
            .equals(find.mountpoint(VirtualFiles.resolve(find.call(), top)));
  }

  private static boolean matches(FileCall find, VirtualFile file, String path) {
    long ageNanos = find.hosts().premises().dateNanos(find.call().host()) - file.modifiedNanos();
    boolean isNegated = false;
    for (Arguments.Given test : find.args().inOrder()) {
      if (test.name().equals("-not")) {
        isNegated = !isNegated;
      } else if (holds(test, file, path, ageNanos / SimTime.MINUTE) == isNegated) {
        return false;
      } else {
        isNegated = false;
      }
    }
    return true;
  }

  /** Compares with {@code N}, {@code +N} for more, or {@code -N} for less. */
  private static boolean compares(long amount, String test) {
    return Long.signum(amount - Math.abs(Long.parseLong(test))) == signOf(test);
  }

  private static int signOf(String test) {
    if (test.startsWith("+")) {
      return 1;
    }
    return test.startsWith("-") ? -1 : 0;
  }

  private static boolean holds(
      Arguments.Given test, VirtualFile file, String path, long ageMinutes) {
    return switch (test.name()) {
      case "-mtime" -> compares(ageMinutes / 1440, test.value());
      case "-mmin" -> compares(ageMinutes, test.value());
      case "-user" -> file.owner().equals(test.value());
      case "-name" -> Text.matchesGlob(test.value(), file.name());
      case "-iname" ->
          Text.matchesGlob(
              test.value().toLowerCase(Locale.ROOT), file.name().toLowerCase(Locale.ROOT));
      case "-path" -> Text.matchesGlob(test.value(), path);
      case "-type" -> file.isDirectory() == test.value().equals("d");
      case "-size" -> hasSize(FileListing.size(file), test.value());
      default -> true;
    };
  }

  /** The size is rounded up to whole units before it is compared. */
  private static boolean hasSize(long bytes, String test) {
    Matcher size = SIZE.matcher(test);
    if (!size.matches()) {
      return false;
    }
    long unit =
        switch (size.group(3)) {
          case "c" -> 1;
          case "k" -> 1 << 10;
          case "M" -> 1 << 20;
          case "G" -> 1 << 30;
          default -> 512;
        };
    return compares((bytes + unit - 1) / unit, size.group(1) + size.group(2));
  }
}
