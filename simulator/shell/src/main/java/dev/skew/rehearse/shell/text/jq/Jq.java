package dev.skew.rehearse.shell.text.jq;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.Tool;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Toolbox;
import dev.skew.rehearse.shell.text.Invocation;
import dev.skew.rehearse.shell.text.Lines;
import dev.skew.rehearse.shell.text.ToolException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import net.thisptr.jackson.jq.Expression;
import net.thisptr.jackson.jq.Scope;
import net.thisptr.jackson.jq.exception.JsonQueryException;

/** {@code jq}. */
public final class Jq implements Toolbox {

  private static final int COMPILE_ERROR = 3;
  static final int RUNTIME_ERROR = 5;

  private static final String USAGE =
      """
      jq [-rcjensSR] [--tab] [--arg NAME TEXT] [--argjson NAME JSON] FILTER [FILE...]
      jq -r '.[] | select(.Status.leader == .Status.header.member_id) | .Endpoint'
      """;

  private static final Options OPTIONS =
      Options.gnu("jq")
          .exitCode(2)
          .flags("-r --raw-output", "-j --join-output", "-c --compact-output", "-S --sort-keys")
          .flags("-e --exit-status", "-n --null-input", "-s --slurp", "-R --raw-input", "--tab")
          .flags("-a --ascii-output", "-f --from-file", "--unbuffered")
          .flags("-M --monochrome-output", "-C --color-output")
          .values("--indent", "--arg", "--argjson", "--slurpfile", "--rawfile")
          .unsupported("-L --stream --seq --args --jsonargs --raw-output0");

  private static final List<String> BINDINGS =
      List.of("--arg", "--argjson", "--slurpfile", "--rawfile");

  @Override
  public List<ToolSpec> tools() {
    ToolSpec jq = Invocation.tool("jq", "process JSON", USAGE, OPTIONS, Jq::run);
    Function<ToolSpec.Session, Tool> factory =
        session -> call -> jq.factory().apply(session).run(call.withWords(paired(call.words())));
    return List.of(new ToolSpec("jq", jq.about(), USAGE, jq.role(), factory, jq.completer()));
  }

  /** Joins the two values of a binding, since getopt has only options with one. */
  private static List<String> paired(List<String> words) {
    List<String> paired = new ArrayList<>();
    Iterator<String> rest = words.iterator();
    while (rest.hasNext()) {
      String word = rest.next();
      paired.add(word);
      if (BINDINGS.contains(word) && rest.hasNext()) {
        paired.add(rest.next() + (rest.hasNext() ? "\0" + rest.next() : ""));
      }
    }
    return paired;
  }

  private static void run(Invocation io, Arguments args) throws OptionException {
    String source = args.operands().isEmpty() ? "." : args.operand(0);
    long indent = args.has("-c") ? 0 : args.number("--indent", 2);
    if (indent < 0 || indent > 7) {
      throw args.error("--indent takes a number from 0 to 7");
    }
    JsonText format =
        new JsonText(
            args.has("--tab") ? "\t" : " ".repeat((int) indent), args.has("-S"), args.has("-a"));
    Inputs inputs = new Inputs(io, args);
    Scope scope = Library.scope(io, inputs);
    bind(io, args, scope);
    Expression filter;
    try {
      filter = Library.compile(args.has("-f") ? io.read(source) : source, scope);
    } catch (JsonQueryException e) {
      throw new ToolException(
          COMPILE_ERROR, "error: " + e.getOriginalMessage() + "\njq: 1 compile error");
    }
    io.setExitCode(args.has("-e") ? 4 : 0);
    Iterator<JsonNode> values =
        args.has("-n") ? List.<JsonNode>of(NullNode.getInstance()).iterator() : inputs;
    Meter meter = new Meter(io.budget());
    while (values.hasNext()) {
      try {
        meter.run(filter, scope, values.next(), value -> print(io, args, format, value));
      } catch (JsonQueryException e) {
        io.fail(RUNTIME_ERROR, "error (at " + inputs.location() + "): " + e.getOriginalMessage());
      } catch (Library.Halt halt) {
        return;
      }
    }
  }

  private static void print(Invocation io, Arguments args, JsonText format, JsonNode value) {
    boolean isRaw = value.isTextual() && (args.has("-r") || args.has("-j"));
    io.print((isRaw ? value.asText() : format.of(value)) + (args.has("-j") ? "" : "\n"));
    if (args.has("-e") && io.exitCode() != RUNTIME_ERROR) {
      io.setExitCode(value.isNull() || value.equals(BooleanNode.FALSE) ? 1 : 0);
    }
  }

  private static void bind(Invocation io, Arguments args, Scope scope) throws OptionException {
    ObjectNode arguments = JsonNodeFactory.instance.objectNode();
    arguments.putArray("positional");
    ObjectNode named = arguments.putObject("named");
    for (Arguments.Given given : args.inOrder()) {
      if (!BINDINGS.contains(given.name())) {
        continue;
      }
      List<String> pair = Lines.split(given.value(), "\0");
      if (pair.size() != 2) {
        throw args.error(given.name() + " takes two parameters: a name and a value");
      }
      String text = given.name().endsWith("file") ? io.read(pair.get(1)) : pair.get(1);
      try {
        named.set(
            pair.get(0),
            switch (given.name()) {
              case "--argjson" -> Inputs.parseOne(text);
              case "--slurpfile" -> Inputs.parseAll(text);
              default -> TextNode.valueOf(text);
            });
      } catch (JsonQueryException e) {
        throw args.error("invalid JSON text passed to " + given.name());
      }
    }
    named.properties().forEach(each -> scope.setValue(each.getKey(), each.getValue()));
    scope.setValue("ARGS", arguments);
  }
}
