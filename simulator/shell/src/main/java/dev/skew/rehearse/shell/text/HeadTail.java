package dev.skew.rehearse.shell.text;

import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.FileException;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Turn;
import dev.skew.rehearse.shell.text.Invocation.Source;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** {@code head} and {@code tail}. */
final class HeadTail {

  static final ToolSpec HEAD =
      Invocation.tool(
          "head",
          "print the first lines",
          "head [-n [-]LINES | -c BYTES] [FILE...]\n",
          options("head"),
          (io, args) -> print(io, args, /* isHead= */ true));

  static final ToolSpec TAIL =
      Invocation.tool(
          "tail",
          "print the last lines",
          """
          tail [-n [+]LINES | -c BYTES] [FILE...]
          tail -f FILE      follow the file for one minute
          """,
          options("tail").flags("-f -F --follow").unsupported("-s --pid --retry"),
          HeadTail::tail);

  private static final int FOLLOW_SECONDS = 60;
  private static final Pattern COUNT = Pattern.compile("([-+]?)(\\d{1,12})([kKM]?)");

  private HeadTail() {}

  private static Options options(String tool) {
    return Options.gnu(tool)
        .values("-n --lines", "-c --bytes")
        .flags("-q --quiet --silent", "-v --verbose")
        .numeric("-n")
        .unsupported("-z --zero-terminated");
  }

  private static void tail(Invocation io, Arguments args) throws OptionException {
    if (args.has("-f") && args.operands().size() > 1) {
      throw ToolException.unsupported("following several files");
    }
    List<Source> sources = print(io, args, /* isHead= */ false);
    if (args.has("-f") && !sources.isEmpty() && !sources.get(0).name().equals("-")) {
      io.continueWith(() -> follow(io, sources.get(0), FOLLOW_SECONDS));
    }
  }

  private static List<Source> print(Invocation io, Arguments args, boolean isHead)
      throws OptionException {
    boolean isBytes = args.has("-c");
    List<String> files = args.operands();
    String text = args.value("-c", args.value("-n", "10"));
    if (!isHead && !args.has("-n") && args.operand(0).matches("\\+\\d+")) {
      text = args.operand(0);
      files = args.operandsFrom(1);
    }
    Matcher count = COUNT.matcher(text);
    if (!count.matches()) {
      throw args.error("invalid number of %s: '%s'".formatted(isBytes ? "bytes" : "lines", text));
    }
    boolean showsNames = args.has("-v") || (files.size() > 1 && !args.has("-q"));
    List<Source> sources = io.sources(files, 1);
    String gap = "";
    for (Source source : sources) {
      if (showsNames) {
        io.println(
            gap + "==> " + (source.name().equals("-") ? "standard input" : source.name()) + " <==");
        gap = "\n";
      }
      io.print(part(source.text(), count, isHead, isBytes));
    }
    return sources;
  }

  private static String part(String text, Matcher count, boolean isHead, boolean isBytes) {
    int shift =
        switch (count.group(3)) {
          case "" -> 0;
          case "M" -> 20;
          default -> 10;
        };
    long number = Long.parseLong(count.group(2)) << shift;
    byte[] bytes = Lines.bytes(text);
    List<String> lines = Lines.terminated(text);
    int size = isBytes ? bytes.length : lines.size();
    long boundary;
    if (isHead) {
      boundary = count.group(1).equals("-") ? size - number : number;
    } else {
      boundary = count.group(1).equals("+") ? number - 1 : size - number;
    }
    int cut = (int) Math.max(0, Math.min(size, boundary));
    int from = isHead ? 0 : cut;
    int to = isHead ? cut : size;
    return isBytes
        ? new String(bytes, from, to - from, StandardCharsets.UTF_8)
        : String.join("", lines.subList(from, to));
  }

  private static Turn follow(Invocation io, Source seen, int secondsLeft) {
    if (secondsLeft == 0) {
      return Turn.fail(0, "tail: stopped following after " + FOLLOW_SECONDS + " seconds");
    }
    return new Turn.Sleep(
        Duration.ofSeconds(1),
        () -> {
          try {
            Source now = new Source(seen.name(), io.session().files().read(io.call(), seen.name()));
            return new Turn.Output(
                ShellAnswer.of(added(seen.text(), now.text())),
                () -> follow(io, now, secondsLeft - 1));
          } catch (FileException e) {
            return Turn.fail(1, "tail: " + seen.name() + ": " + e.getMessage());
          }
        });
  }

  /** A simulated log may drop its oldest lines, so new text starts after the last line seen. */
  private static String added(String before, String now) {
    if (now.startsWith(before)) {
      return now.substring(before.length());
    }
    String last = before.substring(before.lastIndexOf('\n', before.length() - 2) + 1);
    int at = now.lastIndexOf(last);
    return at < 0 ? now : now.substring(at + last.length());
  }
}
