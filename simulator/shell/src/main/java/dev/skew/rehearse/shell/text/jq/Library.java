package dev.skew.rehearse.shell.text.jq;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.skew.rehearse.shell.text.Budget;
import dev.skew.rehearse.shell.text.Invocation;
import dev.skew.rehearse.shell.text.ToolException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.thisptr.jackson.jq.BuiltinFunctionLoader;
import net.thisptr.jackson.jq.Expression;
import net.thisptr.jackson.jq.Function;
import net.thisptr.jackson.jq.Scope;
import net.thisptr.jackson.jq.Versions;
import net.thisptr.jackson.jq.exception.JsonQueryException;
import net.thisptr.jackson.jq.internal.JsonQueryFunction;
import net.thisptr.jackson.jq.internal.javacc.ExpressionParser;

/** Compiles filters, with only functions that are bounded and cannot access the real host. */
final class Library {

  /** Ends the program, with the exit code already set. */
  static final class Halt extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  /** Functions that the library lacks or gets wrong, as signature and body. */
  private static final String DEFINITIONS =
      """
      values: select(. != null)
      paths: path(..) | select(length > 0)
      paths(f): . as $top | paths | . as $p | select($top | getpath($p) | f)
      repeat(f): def again: f, again; again
      isempty(g): first((g | false), true)
      abs: if . < 0 then 0 - . else . end
      fabs: abs
      trunc: if . < 0 then ceil else floor end
      toarray: if type == "array" then . else [.] end
      ltrim: sub("^\\\\s+"; "")
      rtrim: sub("\\\\s+$"; "")
      trim: ltrim | rtrim
      IN(s): . as $x | any(s; . == $x)
      IN(source;s): any(source; IN(s))
      INDEX(stream;f): reduce stream as $row ({}; .[$row | f | tostring] = $row)
      INDEX(f): INDEX(.[]; f)
      todate: strftime("%Y-%m-%dT%H:%M:%SZ")
      todateiso8601: todate
      strflocaltime(f): strftime(f)
      fromdate: fromdateiso8601
      indices($x): . as $all | if type == "array" and ($x | type) != "array" \
      then [range(length) | select($all[.] == $x)] else _indices($x) end
      index($x): indices($x) | .[0]
      rindex($x): indices($x) | .[-1]
      _formatted(f): map(if type == "number" then tostring else f end)
      join($s): _formatted(.) | _join($s)
      @tsv: if type == "array" then _formatted(.) else . end | _tsv
      @csv: if type == "array" then _formatted([.] | _csv) | _join(",") else _csv end
      @sh: if type == "array" then . else [.] end | _formatted([.] | _sh) | _join(" ")
      sort_by(f): _sort_by(map([f]))
      group_by(f): _group_by(map([f]))
      min_by(f): sort_by(f) | .[0]
      max_by(f): sort_by(f) | .[-1]
      """;

  private static final Set<String> UNSUPPORTED =
      Set.of(
          ("tostream fromstream truncate_stream gmtime localtime mktime strptime input_filename"
                  + " input_line_number bsearch ascii significand gamma logb frexp"
                  + " modulemeta get_search_list JOIN have_literal_numbers")
              .split(" "));

  private static final Set<String> CHEAP =
      Set.of("length/0", "type/0", "not/0", "has/1", "empty/0");

  /** Functions whose work is the product of the sizes of input and argument. */
  private static final Set<String> QUADRATIC =
      Set.of("contains/1", "indices/1", "split/1", "delpaths/1");

  private static final Scope ROOT = root();

  private Library() {}

  private static Scope root() {
    Scope root = Scope.newEmptyScope();
    new TreeMap<>(BuiltinFunctionLoader.getInstance().listFunctions(Versions.JQ_1_7, root))
        .forEach(
            (name, function) -> {
              if (function instanceof JsonQueryFunction) {
                new Instrumenter().visit(function);
                root.addFunction(name, function);
              } else if (!name.matches("(?:env|now|debug_scope|builtins)/0")) {
                root.addFunction(name, CHEAP.contains(name) ? function : charged(name, function));
              }
            });
    root.addFunction("_indices", 1, root.getFunction("indices", 1));
    root.addFunction("_join", 1, root.getFunction("join", 1));
    for (String format : List.of("tsv", "csv", "sh")) {
      root.addFunction("_" + format, 0, root.getFunction("@" + format, 0));
    }
    Natives.addTo(root);
    RegexFunctions.addTo(root);
    DEFINITIONS.lines().forEach(line -> define(root, line));
    return root;
  }

  private static void define(Scope root, String line) {
    String[] parts = line.split(": ", 2);
    List<String> names = List.of(parts[0].split("[(;)]"));
    List<String> parameters = names.subList(1, names.size());
    try {
      Expression body =
          new Instrumenter().instrument(ExpressionParser.compile(parts[1], Versions.JQ_1_7));
      Function function = new JsonQueryFunction(names.get(0), parameters, body, root);
      root.addFunction(names.get(0), parameters.size(), function);
    } catch (JsonQueryException e) {
      throw new IllegalStateException(line, e);
    }
  }

  /** Charges a function that is written in Java before it runs, by the size of its operands. */
  private static Function charged(String name, Function function) {
    return (scope, args, in, path, output, version) -> {
      Meter meter = Meter.current();
      meter.budget().scan(name.startsWith("range/") ? 0 : meter.size(in));
      List<Expression> checked = new ArrayList<>();
      for (Expression argument : args) {
        boolean isFirst = checked.isEmpty();
        checked.add(
            (argScope, argIn, argPath, argOutput, requiresPath) ->
                argument.apply(
                    argScope,
                    argIn,
                    argPath,
                    (value, valuePath) -> {
                      if (isFirst) {
                        checkArgument(name, in, value);
                      }
                      argOutput.emit(value, valuePath);
                    },
                    requiresPath));
      }
      function.apply(scope, checked, in, path, output, version);
    };
  }

  private static void checkArgument(String function, JsonNode in, JsonNode argument) {
    Meter meter = Meter.current();
    if (function.equals("join/1")) {
      Budget.requireLength(in.size() * meter.size(argument));
    } else if (function.equals("setpath/2")) {
      for (JsonNode step : argument) {
        if (step.isNumber()) {
          Meter.checkIndex(step);
          meter.budget().spend(Math.max(0, step.asLong()));
        }
      }
    } else if (QUADRATIC.contains(function)) {
      meter.budget().scan(meter.size(in) * meter.size(argument) / 16);
    }
  }

  /** The scope of one run, with the simulated clock and environment. */
  static Scope scope(Invocation io, Iterator<JsonNode> inputs) {
    Scope scope = Scope.newChildScope(ROOT);
    ObjectNode environment = JsonNodeFactory.instance.objectNode();
    new TreeMap<>(io.call().environment().variables()).forEach(environment::put);
    scope.setValue("ENV", environment);
    Natives.add(scope, "env", in -> environment);
    Natives.addInputAndOutput(scope, io, inputs);
    return scope;
  }

  static Expression compile(String source, Scope scope) throws JsonQueryException {
    if (source.matches("(?s)\\s*(?:import|include|module)\\b.*")) {
      throw ToolException.unsupported("loading modules");
    }
    if (source.contains("?//") || source.contains("$__")) {
      throw ToolException.unsupported(source.contains("?//") ? "the operator ?//" : "$__loc__");
    }
    Instrumenter instrumenter = new Instrumenter();
    Expression filter;
    try {
      String text = source.isBlank() ? "." : Rewriter.rewrite(source);
      filter = instrumenter.instrument(ExpressionParser.compile(text, Versions.JQ_1_7));
    } catch (JsonQueryException e) {
      String cause = String.valueOf(e.getCause() == null ? e : e.getCause());
      Matcher location = Pattern.compile("at line \\d+, column \\d+").matcher(cause);
      throw new JsonQueryException(
          "syntax error" + (location.find() ? " " + location.group() : "") + " in: " + source, e);
    }
    instrumenter.called.removeAll(instrumenter.defined);
    for (String function : instrumenter.called) {
      String[] parts = function.split("/", 2);
      if (scope.getFunction(parts[0], Integer.parseInt(parts[1])) == null) {
        if (UNSUPPORTED.contains(parts[0])) {
          throw ToolException.unsupported(function);
        }
        throw new JsonQueryException(function + " is not defined");
      }
    }
    return filter;
  }
}
