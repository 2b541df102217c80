package dev.skew.observe.template;

import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.template.Node.Branch;
import dev.skew.observe.template.Node.Command;
import dev.skew.observe.template.Node.Invoke;
import dev.skew.observe.template.Node.Location;
import dev.skew.observe.template.Node.LoopControl;
import dev.skew.observe.template.Node.Operand;
import dev.skew.observe.template.Node.Output;
import dev.skew.observe.template.Node.Pipeline;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** One expansion of a template ({@code text/template/exec.go}). */
final class Execution {

  private static final int MAX_DEPTH = 300;

  private final Map<String, List<Node>> definitions;
  private final Functions.Context context;
  private final StringBuilder out = new StringBuilder();
  private List<Variable> variables = new ArrayList<>();
  private int depth;

  private static final class Variable {

    private final String name;
    private Object value;

    Variable(String name, Object value) {
      this.name = name;
      this.value = value;
    }
  }

  Execution(Map<String, List<Node>> definitions, Functions.Context context) {
    this.definitions = definitions;
    this.context = context;
  }

  /** Expands the nodes with the alert's data as the dot. */
  String expand(List<Node> nodes, TemplateFacts facts) {
    variables.add(new Variable("$", facts));
    walk(nodes, facts);
    return out.toString();
  }

  /** Executes nodes in order, and returns any {@code break} or {@code continue} that stops it. */
  private @Nullable LoopControl walk(List<Node> nodes, Object dot) {
    for (Node node : nodes) {
      LoopControl control = null;
      if (node instanceof Node.Text text) {
        out.append(text.text());
      } else if (node instanceof Output output) {
        Object value = value(output.pipeline(), dot);
        if (output.pipeline().variables().isEmpty()) {
          out.append(value == GoNil.NIL ? "<no value>" : GoFormat.print(value));
        }
      } else if (node instanceof Branch branch) {
        int mark = variables.size();
        control = branch(branch, dot);
        popVariables(mark);
      } else if (node instanceof Invoke invoke) {
        invoke(invoke, dot);
      } else {
        control = (LoopControl) node;
      }
      if (control != null) {
        return control;
      }
    }
    return null;
  }

  private void popVariables(int mark) {
    variables.subList(mark, variables.size()).clear();
  }

  private @Nullable LoopControl branch(Branch branch, Object dot) {
    if (branch.kind() == Branch.Kind.RANGE) {
      return range(branch, dot);
    }
    Object value = value(branch.pipeline(), dot);
    if (!GoComparisons.isTrue(value)) {
      return walk(branch.otherwise(), dot);
    }
    return walk(branch.body(), branch.kind() == Branch.Kind.WITH ? value : dot);
  }

  private @Nullable LoopControl range(Branch branch, Object dot) {
    Pipeline pipeline = branch.pipeline();
    List<Object> keys = new ArrayList<>();
    List<Object> elements = new ArrayList<>();
    elements(commands(pipeline, dot), pipeline, keys, elements);
    if (elements.isEmpty()) {
      return walk(branch.otherwise(), dot);
    }
    int mark = variables.size();
    for (int i = 0; i < elements.size(); i++) {
      List<String> names = pipeline.variables();
      if (!names.isEmpty()) {
        assign(pipeline, names.get(names.size() - 1), elements.get(i));
      }
      if (names.size() == 2) {
        assign(pipeline, names.get(0), keys.get(i));
      }
      LoopControl control = walk(branch.body(), elements.get(i));
      popVariables(mark);
      if (control == LoopControl.BREAK) {
        break;
      }
    }
    return null;
  }

  private static void elements(
      Object value, Pipeline pipeline, List<Object> keys, List<Object> into) {
    if (value instanceof Labels labels) {
      labels.forEach(
          (name, text) -> {
            keys.add(name);
            into.add(text);
          });
    } else if (value instanceof Arguments arguments) {
      keys.addAll(arguments.values().keySet());
      into.addAll(arguments.values().values());
    } else if (value instanceof List<?> list) {
      for (Object each : list) {
        keys.add((long) into.size());
        into.add(each);
      }
    } else if (value != GoNil.NIL) {
      throw new Failure(
          pipeline.commands().get(0).location(),
          "range can't iterate over " + GoFormat.print(value));
    }
  }

  private void invoke(Invoke invoke, Object dot) {
    List<Node> nodes = definitions.get(invoke.name());
    if (nodes == null) {
      throw new Failure(invoke.location(), "template \"" + invoke.name() + "\" not defined");
    }
    if (++depth > MAX_DEPTH) {
      throw new Failure(invoke.location(), "exceeded maximum template depth (" + MAX_DEPTH + ")");
    }
    Pipeline pipeline = invoke.pipeline();
    Object inner = pipeline == null ? GoNil.NIL : value(pipeline, dot);
    List<Variable> outerVariables = variables;
    variables = new ArrayList<>(List.of(new Variable("$", inner)));
    walk(nodes, inner);
    variables = outerVariables;
    depth--;
  }

  /** Evaluates a pipeline and assigns the result to its variables. */
  private Object value(Pipeline pipeline, Object dot) {
    Object value = commands(pipeline, dot);
    for (String name : pipeline.variables()) {
      assign(pipeline, name, value);
    }
    return value;
  }

  private void assign(Pipeline pipeline, String name, Object value) {
    if (pipeline.isDeclaration()) {
      variables.add(new Variable(name, value));
    } else {
      variable(name, pipeline.commands().get(0).location()).value = value;
    }
  }

  private Variable variable(String name, Location location) {
    for (int i = variables.size() - 1; i >= 0; i--) {
      if (variables.get(i).name.equals(name)) {
        return variables.get(i);
      }
    }
    throw new Failure(location, "undefined variable: " + name);
  }

  private Object commands(Pipeline pipeline, Object dot) {
    Object value = null;
    for (Command command : pipeline.commands()) {
      value = command(command, dot, value);
    }
    return Objects.requireNonNull(value);
  }

  /**
   * Evaluates one command.
   *
   * @param last the result of the previous command, passed as the final argument
   */
  private Object command(Command command, Object dot, @Nullable Object last) {
    Operand first = command.operands().get(0);
    if (first instanceof Operand.Function function) {
      return call(function, command, dot, last);
    }
    Location location = first.location();
    boolean hasArguments = command.operands().size() > 1 || last != null;
    if (first instanceof Operand.Constant constant && constant.value() == GoNil.NIL) {
      throw new Failure(location, "nil is not a command");
    }
    if (hasArguments && first instanceof Operand.Fields fields) {
      String name = fields.names().get(fields.names().size() - 1);
      throw new Failure(location, name + " has arguments but cannot be invoked as function");
    }
    if (hasArguments) {
      throw new Failure(location, "can't give argument to non-function " + location.text());
    }
    return operand(first, dot);
  }

  private Object operand(Operand operand, Object dot) {
    if (operand instanceof Operand.Constant constant) {
      return constant.value();
    }
    if (operand instanceof Operand.Variable variable) {
      return variable(variable.name(), variable.location()).value;
    }
    if (operand instanceof Operand.Nested nested) {
      return value(nested.pipeline(), dot);
    }
    if (operand instanceof Operand.Function function) {
      Command withoutArguments = new Command(List.of(function), function.location());
      return call(function, withoutArguments, dot, null);
    }
    if (operand instanceof Operand.Fields fields) {
      Object value = operand(fields.receiver(), dot);
      for (String name : fields.names()) {
        value = field(value, name, fields.location());
      }
      return value;
    }
    return dot;
  }

  private static Object field(Object value, String name, Location location) {
    if (value == GoNil.NIL) {
      throw new Failure(location, "nil data; no entry for key \"" + name + "\"");
    }
    Object field = null;
    if (value instanceof Labels labels) {
      field = labels.get(name);
    } else if (value instanceof Arguments arguments) {
      field = arguments.get(name);
    } else if (value instanceof TemplateSample sample) {
      field = field(sample, name);
    } else if (value instanceof TemplateFacts facts) {
      field = field(facts, name);
    }
    if (field == null) {
      throw new Failure(
          location, "can't evaluate field %s in type %s".formatted(name, GoFormat.typeOf(value)));
    }
    return field;
  }

  private static @Nullable Object field(TemplateSample sample, String name) {
    return switch (name) {
      case "Labels" -> sample.labels();
      case "Value" -> sample.value();
      default -> null;
    };
  }

  private static @Nullable Object field(TemplateFacts facts, String name) {
    return switch (name) {
      case "Labels" -> facts.labels();
      case "Value" -> facts.value();
      case "ExternalLabels" -> facts.server().externalLabels();
      case "ExternalURL" -> facts.server().url();
      default -> null;
    };
  }

  private Object call(
      Operand.Function function, Command command, Object dot, @Nullable Object last) {
    List<Operand> operands = command.operands().subList(1, command.operands().size());
    boolean isAnd = function.name().equals("and");
    if (isAnd || function.name().equals("or")) {
      return shortCircuit(isAnd, command, dot, last);
    }
    TemplateFunction body = Functions.of(function.name());
    int given = operands.size() + (last == null ? 0 : 1);
    body.requireCount(given, function.location());
    List<Object> arguments = new ArrayList<>(given);
    for (Operand each : operands) {
      Object value = operand(each, dot);
      arguments.add(body.requireType(arguments.size(), value, each.location()));
    }
    if (last != null) {
      // Go reports the error at the last operand that it evaluated.
      Location errorLocation =
          operands.isEmpty() ? function.location() : operands.get(given - 2).location();
      arguments.add(body.requireType(arguments.size(), last, errorLocation));
    }
    try {
      return body.apply(arguments, context);
    } catch (Failure e) {
      throw e;
    } catch (RuntimeException e) {
      throw new Failure(
          command.location(), "error calling %s: %s".formatted(function.name(), e.getMessage()));
    }
  }

  /** Evaluates only as many arguments as needed, as Go does since 1.18. */
  private Object shortCircuit(boolean isAnd, Command command, Object dot, @Nullable Object last) {
    List<Operand> operands = command.operands();
    Object value = GoNil.NIL;
    for (int i = 1; i < operands.size(); i++) {
      value = operand(operands.get(i), dot);
      if (GoComparisons.isTrue(value) != isAnd) {
        return value;
      }
    }
    if (last == null && operands.size() == 1) {
      String name = isAnd ? "and" : "or";
      throw new Failure(
          command.location(), "wrong number of args for %s: want at least 1 got 0".formatted(name));
    }
    return last == null ? value : last;
  }

  /** Aborts an expansion. */
  static final class Failure extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final transient Location location;

    Failure(Location location, String reason) {
      super(reason, null, false, false);
      this.location = location;
    }

    Location location() {
      return location;
    }
  }
}
