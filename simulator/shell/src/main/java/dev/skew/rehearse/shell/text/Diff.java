package dev.skew.rehearse.shell.text;

import dev.skew.kernel.text.LineDiff;
import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ToolSpec;
import java.util.Locale;

/** {@code diff} of two files. */
final class Diff {

  static final ToolSpec TOOL =
      Invocation.tool(
          "diff",
          "compare two files",
          "diff [-u | -U LINES] [-qsiwb] FILE1 FILE2\n",
          Options.gnu("diff")
              .exitCode(2)
              .flags("-u", "-q --brief", "-s --report-identical-files", "-i --ignore-case")
              .flags("-w --ignore-all-space", "-b --ignore-space-change")
              .values("-U")
              .optionalValues("--color", "--unified")
              .unsupported("-c -C -y -r -N -B -e -I --side-by-side --recursive --context"),
          Diff::run);

  private Diff() {}

  private static void run(Invocation io, Arguments args) throws OptionException {
    if (args.operands().size() != 2) {
      throw args.error("expected two files to compare");
    }
    LineDiff diff =
        new LineDiff(
            Lines.terminated(io.read(args.operand(0))),
            Lines.terminated(io.read(args.operand(1))),
            line -> key(line, args),
            io.budget()::spend);
    String files = "Files " + args.operand(0) + " and " + args.operand(1);
    io.setExitCode(diff.isEmpty() ? 0 : 1);
    if (diff.isEmpty()) {
      io.print(args.has("-s") ? files + " are identical\n" : "");
    } else if (args.has("-q")) {
      io.println(files + " differ");
    } else if (args.has("-u") || args.has("-U") || args.has("--unified")) {
      long context = args.number(args.value("--unified", "").isEmpty() ? "-U" : "--unified", 3);
      io.println("--- " + args.operand(0) + "\n+++ " + args.operand(1));
      io.print(diff.unified((int) Math.max(0, Math.min(context, Budget.MAX_LENGTH))));
    } else {
      io.print(diff.normal());
    }
  }

  private static String key(String line, Arguments args) {
    String key = args.has("-i") ? line.toLowerCase(Locale.ROOT) : line;
    if (args.has("-w")) {
      return key.replaceAll("\\s+", "");
    }
    return args.has("-b") ? key.stripTrailing().replaceAll("\\s+", " ") : key;
  }
}
