package dev.skew.rehearse.shell.text;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.FileException;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.VirtualFiles;
import dev.skew.rehearse.shell.text.Invocation.Source;
import dev.skew.rehearse.shell.text.Regex.Syntax;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code grep}, {@code egrep} and {@code fgrep}. */
final class Grep {

  private static final String USAGE =
      """
      %s [-EFPivwxcnoqlLhHrs] [-A N] [-B N] [-C N] [-m N] PATTERN [FILE...]
      %<s -e PATTERN -e PATTERN [FILE...]
      """;

  private static final Pattern LOOKAROUNDS =
      Pattern.compile(
          "(?:\\(\\?<=((?:[^()\\\\]|\\\\.)*)\\))?(.*?)(?:\\(\\?=((?:[^()\\\\]|\\\\.)*)\\))?");

  private final Invocation io;
  private final Arguments args;
  private final Regex regex;
  private final long before;
  private final long after;
  private final long maxCount;

  /** With a pattern that has {@code \K}, the group after it; otherwise the whole match. */
  private final int shownGroup;

  private boolean showsNames;
  private boolean hasPrinted;

  private Grep(Invocation io, Arguments args, List<String> patterns) throws OptionException {
    this.io = io;
    this.args = args;
    this.before = args.number("-B", args.number("-C", 0));
    this.after = args.number("-A", args.number("-C", 0));
    this.maxCount = args.number("-m", -1);
    if (before < 0 || after < 0) {
      throw args.error(Math.min(before, after) + ": invalid context length argument");
    }
    Syntax syntax = syntax();
    String re2 =
        patterns.isEmpty()
            ? "[^\\s\\S]"
            : patterns.stream()
                .map(each -> RegexTranslator.toRe2(each, syntax))
                .collect(Collectors.joining("|"));
    if (syntax == Syntax.PERL) {
      re2 = withoutLookarounds(re2);
      if (!re2.contains("(?P<shown>")) {
        re2 = re2.replaceFirst("^([^|]*?)(?<!\\\\)\\\\K", "$1(?P<shown>");
        re2 += re2.contains("(?P<shown>") ? ")" : "";
      }
    }
    if (args.has("-x")) {
      re2 = "^(?:" + re2 + ")$";
    } else if (args.has("-w")) {
      re2 = "(?:^|\\W)(?P<word>" + re2 + ")(?:\\W|$)";
    }
    this.regex = new Regex(re2, Regex.flags(syntax, args.has("-i")), io.budget());
    Map<String, Integer> groups = regex.namedGroups();
    this.shownGroup = groups.getOrDefault("shown", groups.getOrDefault("word", 0));
  }

  /** Turns a leading look-behind and a final look-ahead into context around the shown group. */
  private static String withoutLookarounds(String pattern) {
    Matcher parts = LOOKAROUNDS.matcher(pattern);
    if (!parts.matches() || (parts.group(1) == null && parts.group(3) == null)) {
      return pattern;
    }
    String middle = Objects.requireNonNull(parts.group(2));
    if (middle.replaceAll("\\([^()]*\\)", "").contains("|")) {
      return pattern;
    }
    String[] body = middle.split("\\\\K", 2);
    return "(?:%s)%s(?P<shown>%s)(?:%s)"
        .formatted(
            Objects.toString(parts.group(1), ""),
            body.length > 1 ? body[0] : "",
            body[body.length - 1],
            Objects.toString(parts.group(3), ""));
  }

  static ToolSpec tool(String name, String summary) {
    Options options =
        Options.gnu("grep")
            .exitCode(2)
            .flags("-E --extended-regexp", "-F --fixed-strings", "-G --basic-regexp")
            .flags("-P --perl-regexp", "-i -y --ignore-case", "-v --invert-match", "-c --count")
            .flags("-w --word-regexp", "-x --line-regexp", "-n --line-number", "-a --text", "-I")
            .flags("-o --only-matching", "-q --quiet --silent", "-s --no-messages")
            .flags("-l --files-with-matches", "-L --files-without-match", "--line-buffered")
            .flags("-h --no-filename", "-H --with-filename", "-r -R --recursive")
            .flags("--no-group-separator")
            .values("-e --regexp", "-f --file", "-m --max-count", "-C --context")
            .values("-A --after-context", "-B --before-context")
            .optionalValues("--color --colour")
            .numeric("-C")
            .unsupported("-b -z -Z -T -d -D -U --byte-offset --null --null-data --label")
            .unsupported("--include --exclude --exclude-dir --binary-files --group-separator");
    return Invocation.tool(name, summary, USAGE.formatted(name), options, Grep::run);
  }

  private static void run(Invocation io, Arguments args) throws OptionException {
    List<String> patterns = new ArrayList<>();
    args.values("-e").forEach(each -> patterns.addAll(Lines.split(each, "\n")));
    args.values("-f").forEach(each -> patterns.addAll(Lines.of(io.read(each))));
    boolean isOperand = !args.has("-e") && !args.has("-f");
    if (isOperand) {
      if (args.operands().isEmpty()) {
        throw args.error("usage: grep [OPTION]... PATTERNS [FILE]...");
      }
      patterns.addAll(Lines.split(args.operand(0), "\n"));
    }
    new Grep(io, args, patterns).search(args.operandsFrom(isOperand ? 1 : 0));
  }

  private Syntax syntax() {
    String tool = io.call().tool();
    if (args.has("-F") || tool.equals("fgrep")) {
      return Syntax.FIXED;
    }
    if (args.has("-P")) {
      return Syntax.PERL;
    }
    return args.has("-E") || tool.equals("egrep") ? Syntax.EXTENDED : Syntax.BASIC;
  }

  private void search(List<String> operands) {
    List<String> given = operands.isEmpty() ? List.of(args.has("-r") ? "." : "-") : operands;
    List<String> files = given.stream().flatMap(this::expand).toList();
    showsNames = !args.has("-h") && (args.has("-H") || given.size() > 1 || !files.equals(given));
    boolean isFound = false;
    boolean hasFailed = false;
    for (String file : files) {
      Optional<String> text = io.tryRead(file);
      if (text.isPresent()) {
        isFound |= search(new Source(file.equals("-") ? "(standard input)" : file, text.get()));
      } else {
        hasFailed = true;
        io.printError(args.has("-s") ? "" : "grep: " + file + ": " + io.readError() + "\n");
      }
    }
    int resultCode = isFound ? 0 : 1;
    io.setExitCode(hasFailed && !(isFound && args.has("-q")) ? 2 : resultCode);
  }

  private Stream<String> expand(String operand) {
    if (!args.has("-r")) {
      return Stream.of(operand);
    }
    String top = VirtualFiles.resolve(io.call(), operand).replaceFirst("/$", "");
    try {
      return io.session().files().walk(io.call(), operand).stream()
          .filter(file -> !file.isDirectory())
          .map(file -> operand.replaceFirst("/$", "") + file.path().substring(top.length()));
    } catch (FileException e) {
      return Stream.of(operand); // reading it reports the error
    }
  }

  private boolean search(Source source) {
    List<String> lines = source.lines();
    BitSet selected = new BitSet();
    boolean isInverted = args.has("-v");
    long count = 0;
    for (int i = 0; i < lines.size() && count != maxCount; i++) {
      if (regex.isFoundIn(lines.get(i)) != isInverted) {
        selected.set(i);
        count++;
      }
    }
    if (args.has("-q")) {
      return count > 0;
    }
    if (args.has("-l") || args.has("-L")) {
      io.print((count > 0) == args.has("-l") ? source.name() + "\n" : "");
    } else if (args.has("-c")) {
      io.println((showsNames ? source.name() + ":" : "") + count);
    } else {
      print(source.name(), lines, selected);
    }
    return count > 0;
  }

  private void print(String name, List<String> lines, BitSet selected) {
    BitSet shown = new BitSet();
    int size = lines.size();
    int marked = 0;
    for (int i = selected.nextSetBit(0); i >= 0; i = selected.nextSetBit(i + 1)) {
      int end = (int) Math.min(size, i + Math.min(after, size) + 1);
      shown.set((int) Math.max(marked, i - before), end);
      marked = end;
    }
    boolean separates =
        (args.has("-A") || args.has("-B") || args.has("-C")) && !args.has("--no-group-separator");
    boolean isNumbered = args.has("-n");
    boolean showsMatches = args.has("-o");
    for (int i = shown.nextSetBit(0); i >= 0; i = shown.nextSetBit(i + 1)) {
      if (separates && hasPrinted && (i == 0 || !shown.get(i - 1))) {
        io.println("--");
      }
      hasPrinted = true;
      String mark = selected.get(i) ? ":" : "-";
      String prefix = (showsNames ? name + mark : "") + (isNumbered ? (i + 1) + mark : "");
      if (!showsMatches) {
        io.println(prefix + lines.get(i));
      } else if (selected.get(i)) {
        printMatches(prefix, lines.get(i));
      }
    }
  }

  private void printMatches(String prefix, String line) {
    Matcher matcher = regex.matcher(line);
    int from = 0;
    while (regex.find(matcher, line, from)) {
      int end = matcher.end(shownGroup);
      if (matcher.start(shownGroup) < end) {
        io.println(prefix + matcher.group(shownGroup));
      }
      from = end > from ? end : Regex.after(line, from);
    }
  }
}
