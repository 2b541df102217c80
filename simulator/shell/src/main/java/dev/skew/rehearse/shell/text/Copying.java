package dev.skew.rehearse.shell.text;

import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.text.Invocation.Source;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;

/** Tools that copy their input with little or no change. */
final class Copying {

  static final List<ToolSpec> TOOLS =
      List.of(
          Invocation.tool(
              "cat",
              "print files",
              "cat [-nbsAET] [FILE...]\n",
              Options.gnu("cat")
                  .flags("-n --number", "-b --number-nonblank", "-s --squeeze-blank", "-u")
                  .flags("-A --show-all", "-E --show-ends", "-T --show-tabs")
                  .unsupported("-v -e -t --show-nonprinting"),
              Copying::cat),
          pager("less"),
          pager("more"),
          Invocation.tool(
              "tac",
              "print lines in reverse order",
              "tac [FILE...]\n",
              Options.gnu("tac").unsupported("-b -r -s --before --regex --separator"),
              Copying::tac),
          Invocation.tool(
              "rev",
              "reverse each line",
              "rev [FILE...]\n",
              Options.gnu("rev"),
              (io, args) ->
                  Lines.terminated(text(io, args)).forEach(line -> io.print(reversed(line)))),
          Invocation.tool(
              "nl",
              "number lines",
              "nl [-b a|t] [-w WIDTH] [-s TEXT] [-v FIRST] [FILE...]\n",
              Options.gnu("nl")
                  .values("-b --body-numbering", "-w --number-width", "-s --number-separator")
                  .values("-v --starting-line-number")
                  .unsupported("-d -f -h -i -l -n -p"),
              Copying::nl),
          Invocation.tool(
              "tee",
              "copy input to files and to the output",
              "tee [-a] [FILE...]\n",
              Options.gnu("tee").flags("-a --append", "-i --ignore-interrupts"),
              Copying::tee),
          Invocation.tool(
              "base64",
              "encode or decode Base64",
              "base64 [-d] [-w COLUMNS] [FILE]\n",
              Options.gnu("base64").flags("-d --decode", "-i --ignore-garbage").values("-w --wrap"),
              Copying::base64));

  private Copying() {}

  private static ToolSpec pager(String name) {
    return Invocation.tool(
        name,
        "print files; scroll in the terminal to page",
        name + " [FILE...]\n",
        Options.gnu(name).flags("-R -r -S -F -X -i -I -M -m -n -e -E -K").unsupported("-N -p"),
        (io, args) ->
            io.sources(args.operands().stream().filter(each -> !each.startsWith("+")).toList(), 1)
                .forEach(source -> io.print(source.text())));
  }

  private static String text(Invocation io, Arguments args) {
    return io.sources(args.operands(), 1).stream().map(Source::text).collect(Collectors.joining());
  }

  private static void cat(Invocation io, Arguments args) {
    String text = text(io, args);
    if (args.inOrder().isEmpty()) {
      io.print(text);
      return;
    }
    int number = 0;
    boolean wasBlank = false;
    for (String line : Lines.terminated(text)) {
      boolean isBlank = line.equals("\n");
      if (!(isBlank && wasBlank && args.has("-s"))) {
        boolean isNumbered = args.has("-b") ? !isBlank : args.has("-n");
        io.print((isNumbered ? Lines.padLeft(++number, 6) + "\t" : "") + visible(line, args));
      }
      wasBlank = isBlank;
    }
  }

  private static String visible(String line, Arguments args) {
    if (!args.has("-A")) {
      String shown = args.has("-T") ? line.replace("\t", "^I") : line;
      return args.has("-E") ? shown.replace("\n", "$\n") : shown;
    }
    StringBuilder out = new StringBuilder();
    for (byte each : Lines.bytes(line)) {
      int c = each & 0x7f;
      String shown = c < ' ' || c == 0x7f ? "^" + (char) (c ^ 0x40) : Character.toString(c);
      if (each == '\n') {
        out.append("$\n");
      } else if (each < 0) {
        out.append("M-" + shown);
      } else {
        out.append(shown);
      }
    }
    return out.toString();
  }

  private static void tac(Invocation io, Arguments args) {
    for (Source source : io.sources(args.operands(), 1)) {
      List<String> lines = Lines.terminated(source.text());
      Collections.reverse(lines);
      lines.forEach(io::print);
    }
  }

  private static String reversed(String line) {
    return new StringBuilder(line.replace("\n", "")).reverse() + (line.endsWith("\n") ? "\n" : "");
  }

  private static void nl(Invocation io, Arguments args) throws OptionException {
    String style = args.value("-b", "t");
    if (!style.matches("[at]")) {
      throw ToolException.unsupported("-b " + style);
    }
    long width = args.number("-w", 6);
    if (width < 1 || width > 1_000) {
      throw args.error("invalid line number field width: '" + width + "'");
    }
    String separator = args.value("-s", "\t");
    long number = args.number("-v", 1);
    for (String line : io.lines(args.operands())) {
      io.println(
          line.isEmpty() && style.equals("t")
              ? " ".repeat((int) width + separator.length())
              : Lines.padLeft(number++, (int) width) + separator + line);
    }
  }

  private static void tee(Invocation io, Arguments args) {
    String text = io.read("-");
    io.print(text);
    args.operands().forEach(file -> io.write(file, text, args.has("-a")));
  }

  private static void base64(Invocation io, Arguments args) throws OptionException {
    String text = text(io, args);
    if (args.has("-d")) {
      io.print(decoded(text.replaceAll(args.has("-i") ? "[^A-Za-z0-9+/=]" : "\n", "")));
      return;
    }
    String encoded = Base64.getEncoder().encodeToString(Lines.bytes(text));
    int width = (int) Math.min(args.number("-w", 76), Budget.MAX_LENGTH);
    if (width <= 0) {
      io.print(encoded);
      return;
    }
    for (int at = 0; at < encoded.length(); at += width) {
      io.println(encoded.substring(at, Math.min(encoded.length(), at + width)));
    }
  }

  /** Each padded block is decoded by itself, so encoded lines can be concatenated. */
  private static String decoded(String text) {
    StringBuilder out = new StringBuilder();
    try {
      for (String block : text.split("(?<==)(?!=)", -1)) {
        out.append(new String(Base64.getDecoder().decode(block), StandardCharsets.UTF_8));
      }
    } catch (IllegalArgumentException e) {
      throw new ToolException(1, "invalid input");
    }
    return out.toString();
  }
}
