package dev.skew.rehearse.shell.text.sed;

import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Toolbox;
import dev.skew.rehearse.shell.text.Invocation;
import dev.skew.rehearse.shell.text.Invocation.Source;
import dev.skew.rehearse.shell.text.Regex;
import java.util.List;

/** {@code sed}. */
public final class Sed implements Toolbox {

  private static final Options OPTIONS =
      Options.gnu("sed")
          .flags("-n --quiet --silent", "-E -r --regexp-extended", "-s --separate")
          .flags("-u --unbuffered")
          .values("-e --expression", "-f --file")
          .optionalValues("-i --in-place")
          .unsupported("-z -l --null-data --debug --posix");

  private static final String USAGE =
      """
      sed [-nEs] [-i[SUFFIX]] SCRIPT [FILE...]
      sed 's/OLD/NEW/g'
      sed -n '/FIRST/,/LAST/p'
      """;

  @Override
  public List<ToolSpec> tools() {
    return List.of(Invocation.tool("sed", "edit a stream of lines", USAGE, OPTIONS, Sed::run));
  }

  private static void run(Invocation io, Arguments args) throws OptionException {
    List<String> parts =
        args.inOrder().stream()
            .filter(each -> each.name().equals("-e") || each.name().equals("-f"))
            .map(each -> each.name().equals("-f") ? io.read(each.value()) : each.value())
            .toList();
    if (parts.isEmpty() && args.operands().isEmpty()) {
      throw args.error("usage: sed [OPTION]... SCRIPT [FILE]...");
    }
    List<String> files = args.operandsFrom(parts.isEmpty() ? 1 : 0);
    if (args.has("-i") && files.isEmpty()) {
      throw args.error("no input files");
    }
    String script = parts.isEmpty() ? args.operand(0) : String.join("\n", parts);
    Regex.Syntax syntax = args.has("-E") ? Regex.Syntax.EXTENDED : Regex.Syntax.BASIC;
    List<Command> commands = new ScriptParser(script, syntax, io.budget()).parse();
    List<Source> sources = io.sources(files, 2);
    if (!args.has("-i") && !args.has("-s")) {
      io.print(edit(io, args, commands, sources));
      return;
    }
    for (Source source : sources) {
      String edited = edit(io, args, commands, List.of(source));
      if (!args.value("-i", "").isEmpty()) {
        io.write(source.name() + args.value("-i", ""), source.text(), /* appends= */ false);
      }
      io.write(args.has("-i") ? source.name() : "/dev/stdout", edited, /* appends= */ false);
    }
  }

  private static String edit(
      Invocation io, Arguments args, List<Command> commands, List<Source> sources) {
    List<String> lines = sources.stream().flatMap(each -> each.lines().stream()).toList();
    boolean isTerminated = lines.isEmpty() || sources.get(sources.size() - 1).text().endsWith("\n");
    return new Editor(io, commands, args.has("-n"), lines).run(isTerminated);
  }
}
