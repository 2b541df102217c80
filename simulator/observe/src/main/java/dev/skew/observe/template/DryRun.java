package dev.skew.observe.template;

import dev.skew.observe.promql.Quotes;
import dev.skew.observe.template.Node.Branch;
import dev.skew.observe.template.Node.Command;
import dev.skew.observe.template.Node.Invoke;
import dev.skew.observe.template.Node.Location;
import dev.skew.observe.template.Node.Operand;
import dev.skew.observe.template.Node.Pipeline;
import dev.skew.observe.template.ReceiverTemplate.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs a template on a sample whose texts are unknown, to find out whether it fails. Unlike {@link
 * Execution}, it writes nothing, and takes both sides of a condition that it cannot decide. A value
 * is a constant or a {@link Shape}.
 */
final class DryRun {
  /** Templates that call each other many times are followed only this far. */
  private static final int MAX_CALLS = 2_000;

  private static final int MAX_CALL_DEPTH = 12;

  private final ReceiverTemplate setting;
  private final SampleNotification sample;
  private final int release;
  private final Function<String, Optional<ReceiverTemplate>> library;
  private ReceiverTemplate source;
  private List<Variable> variables = new ArrayList<>();
  private @Nullable Failure possible;
  private int calls;
  private int depth;

  /** Whether a {@code break} or {@code continue} may have skipped the current node. */
  private boolean mayBeSkipped;

  private record Variable(String name, Object value) {}

  DryRun(
      ReceiverTemplate setting,
      SampleNotification sample,
      int release,
      Function<String, Optional<ReceiverTemplate>> library) {
    this.setting = setting;
    this.source = setting;
    this.sample = sample;
    this.release = release;
    this.library = library;
  }

  Optional<Failure> run(List<Node> nodes) {
    variables.add(new Variable("$", Shape.NOTIFICATION));
    try {
      walk(nodes, Shape.NOTIFICATION);
      return Optional.ofNullable(possible);
    } catch (Abort e) {
      return Optional.of(e.failure);
    }
  }

  private void walk(List<Node> nodes, Object dot) {
    int mark = variables.size();
    try {
      for (Node node : nodes) {
        if (mayBeSkipped) {
          perhaps(() -> step(node, dot));
        } else {
          step(node, dot);
        }
      }
    } finally {
      variables.subList(mark, variables.size()).clear();
    }
  }

  private void step(Node node, Object dot) {
    if (node instanceof Node.Output output) {
      assign(output.pipeline(), value(output.pipeline(), dot));
    } else if (node instanceof Branch branch) {
      int mark = variables.size();
      branch(branch, dot);
      variables.subList(mark, variables.size()).clear();
    } else if (node instanceof Invoke invoke) {
      invoke(invoke, dot);
    } else if (node instanceof Node.LoopControl) {
      mayBeSkipped = true;
    }
  }

  /** Runs what only some notifications reach. */
  private void perhaps(Runnable part) {
    try {
      part.run();
    } catch (Abort e) {
      Failure found = e.failure;
      if (possible == null) {
        possible =
            new Failure(
                found.source(),
                found.offset(),
                found.reason(),
                found.missing(),
                /* isCertain= */ false);
      }
    }
  }

  private void branch(Branch branch, Object dot) {
    Object value = value(branch.pipeline(), dot);
    Runnable body;
    if (branch.kind() == Branch.Kind.RANGE) {
      body = loop(branch, Shape.of(value));
    } else {
      assign(branch.pipeline(), value);
      body = () -> walk(branch.body(), branch.kind() == Branch.Kind.WITH ? value : dot);
    }
    Runnable otherwise = () -> walk(branch.otherwise(), dot);
    Optional<Boolean> truth = truthOf(value);
    if (truth.isPresent()) {
      (truth.get() ? body : otherwise).run();
    } else {
      perhaps(body);
      perhaps(otherwise);
    }
  }

  /** Declares the variables of a {@code range}, and returns one pass through its body. */
  private Runnable loop(Branch branch, Shape list) {
    Pipeline pipeline = branch.pipeline();
    if (!list.isCollection() && !List.of(Shape.ANY, Shape.NOTHING, Shape.INTEGER).contains(list)) {
      throw abort(
          pipeline.commands().get(0).location(), "range cannot iterate over " + list.noun());
    }
    List<String> names = pipeline.variables();
    for (int i = 0; i < names.size(); i++) {
      boolean isElement = i == names.size() - 1 && pipeline.isDeclaration();
      variables.add(new Variable(names.get(i), isElement ? list.element() : Shape.ANY));
    }
    return () -> {
      boolean outer = mayBeSkipped;
      try {
        walk(branch.body(), list.element());
      } finally {
        mayBeSkipped = outer;
      }
    };
  }

  private static Optional<Boolean> truthOf(Object value) {
    if (!(value instanceof Shape shape)) {
      return Optional.of(GoComparisons.isTrue(value));
    }
    return switch (shape) {
      case NOTIFICATION, ALL_ALERTS, SOME_ALERTS, ALERT, PAIR, TIME -> Optional.of(true);
      case NO_ALERTS, NOTHING -> Optional.of(false);
      default -> Optional.empty();
    };
  }

  private void invoke(Invoke invoke, Object dot) {
    String name = invoke.name();
    Optional<ReceiverTemplate> callee =
        setting.defines(name) ? Optional.of(setting) : library.apply(name);
    if (callee.isEmpty()) {
      String reason = "Alertmanager loads no template " + Quotes.quote(name);
      throw new Abort(
          new Failure(
              source,
              invoke.location().offset(),
              reason,
              Optional.of(name),
              /* isCertain= */ true));
    }
    Pipeline pipeline = invoke.pipeline();
    Object inner = pipeline == null ? Shape.NOTHING : value(pipeline, dot);
    if (++calls > MAX_CALLS || depth >= MAX_CALL_DEPTH) {
      return;
    }
    try {
      enter(callee.get(), name, inner);
    } catch (Abort e) {
      throw e.failure.source().isBuiltIn()
          ? abort(
              invoke.location(),
              "the default template %s cannot use %s"
                  .formatted(Quotes.quote(name), Shape.of(inner).noun()))
          : e;
    }
  }

  private void enter(ReceiverTemplate callee, String name, Object dot) {
    ReceiverTemplate caller = source;
    List<Variable> outer = variables;
    boolean wasSkipped = mayBeSkipped;
    source = callee;
    variables = new ArrayList<>(List.of(new Variable("$", dot)));
    mayBeSkipped = false;
    depth++;
    try {
      walk(callee.bodyOf(name), dot);
    } finally {
      depth--;
      mayBeSkipped = wasSkipped;
      variables = outer;
      source = caller;
    }
  }

  /** A variable that is assigned again can have either value afterwards. */
  private void assign(Pipeline pipeline, Object value) {
    for (String name : pipeline.variables()) {
      if (pipeline.isDeclaration()) {
        variables.add(new Variable(name, value));
      } else {
        variables.set(
            positionOf(name, pipeline.commands().get(0).location()), new Variable(name, Shape.ANY));
      }
    }
  }

  private int positionOf(String name, Location location) {
    int position = variables.stream().map(Variable::name).toList().lastIndexOf(name);
    if (position < 0) {
      throw abort(location, "undefined variable " + Quotes.quote(name));
    }
    return position;
  }

  private Object value(Pipeline pipeline, Object dot) {
    Object value = null;
    for (Command command : pipeline.commands()) {
      value = command(command, dot, value);
    }
    return Objects.requireNonNull(value);
  }

  private Object command(Command command, Object dot, @Nullable Object piped) {
    Operand first = command.operands().get(0);
    List<Operand> rest = command.operands().subList(1, command.operands().size());
    if (first instanceof Operand.Function function) {
      return call(function, rest, dot, piped);
    }
    Object value = operand(first, dot);
    if ((piped != null || !rest.isEmpty()) && !mayBeMethod(first, value)) {
      throw abort(first.location(), "a value gets arguments, although it is no function");
    }
    return value;
  }

  private static boolean mayBeMethod(Operand operand, Object result) {
    return operand instanceof Operand.Fields fields
        && (List.of(Shape.ANY, Shape.NOTHING).contains(Shape.of(result))
            || List.of("Remove", "Join", "Format")
                .contains(fields.names().get(fields.names().size() - 1)));
  }

  private Object operand(Operand operand, Object dot) {
    if (operand instanceof Operand.Constant constant) {
      return constant.value();
    }
    if (operand instanceof Operand.Variable variable) {
      return variables.get(positionOf(variable.name(), variable.location())).value();
    }
    if (operand instanceof Operand.Nested nested) {
      Object value = value(nested.pipeline(), dot);
      assign(nested.pipeline(), value);
      return value;
    }
    if (operand instanceof Operand.Function function) {
      return call(function, List.of(), dot, null);
    }
    return operand instanceof Operand.Fields fields ? fields(fields, dot) : dot;
  }

  private Object fields(Operand.Fields fields, Object dot) {
    Object value = operand(fields.receiver(), dot);
    for (String name : fields.names()) {
      Shape owner = Shape.of(value);
      value =
          sample
              .member(owner, name, release)
              .orElseThrow(() -> abort(fields.location(), owner.noun() + " has no field " + name));
    }
    return value;
  }

  private Object call(
      Operand.Function function, List<Operand> operands, Object dot, @Nullable Object piped) {
    String name = function.name();
    if ((name.equals("and") || name.equals("or")) && !operands.isEmpty()) {
      Object value = shortCircuit(name.equals("or"), operands, dot);
      return piped == null ? value : Shape.ANY;
    }
    List<Object> arguments = new ArrayList<>();
    operands.forEach(each -> arguments.add(operand(each, dot)));
    if (piped != null) {
      arguments.add(piped);
    }
    try {
      return ReceiverFunctions.apply(name, arguments, sample);
    } catch (IllegalArgumentException e) {
      throw abort(function.location(), String.valueOf(e.getMessage()));
    }
  }

  /** Go stops at the first operand that has the decisive truth value. */
  private Object shortCircuit(boolean decisive, List<Operand> operands, Object dot) {
    for (int i = 0; i < operands.size() - 1; i++) {
      Object value = operand(operands.get(i), dot);
      Optional<Boolean> truth = truthOf(value);
      if (truth.isEmpty()) {
        operands.subList(i + 1, operands.size()).forEach(each -> perhaps(() -> operand(each, dot)));
        return Shape.ANY;
      }
      if (truth.get() == decisive) {
        return value;
      }
    }
    return operand(operands.get(operands.size() - 1), dot);
  }

  private Abort abort(Location location, String reason) {
    return new Abort(
        new Failure(source, location.offset(), reason, Optional.empty(), /* isCertain= */ true));
  }

  /** Ends the current path through the template. */
  private static final class Abort extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient Failure failure;

    Abort(Failure failure) {
      super(failure.reason(), null, false, false);
      this.failure = failure;
    }
  }
}
