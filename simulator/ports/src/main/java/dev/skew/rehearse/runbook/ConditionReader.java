package dev.skew.rehearse.runbook;

import dev.skew.kernel.text.YamlValue;
import dev.skew.observe.log.LogLine;
import dev.skew.observe.log.OperatorLines;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Mode;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlOptions;
import dev.skew.observe.promql.PromqlParseException;
import dev.skew.observe.promql.ValueType;
import dev.skew.world.fault.FaultCommand;
import dev.skew.world.fault.FaultSyntaxException;
import dev.skew.world.fault.grammar.FaultGrammar;
import dev.skew.world.fault.grammar.FaultGrammar.LineContext;
import dev.skew.world.fault.nemesis.FaultEvent;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Parses the {@code done} conditions of a step. */
public final class ConditionReader {

  private final PromqlEngine promql = new PromqlEngine(PromqlOptions.of(Mode.V3));

  List<Condition> all(@Nullable YamlValue done) {
    Map<String, YamlValue> fields =
        done == null ? Map.of() : done.fields("did", "typed", "promql", "sql", "resolved");
    return fields.entrySet().stream()
        .flatMap(each -> Stream.ofNullable(condition(each.getKey(), each.getValue())))
        .toList();
  }

  private @Nullable Condition condition(String kind, YamlValue value) {
    String text = value.text().strip();
    if (text.isEmpty()) {
      value.reject("must not be empty");
      return null;
    }
    return switch (kind) {
      case "did" -> performed(value, text);
      case "typed" -> new Condition.Typed(text);
      case "promql" -> Optional.ofNullable(query(value)).map(Condition.Promql::new).orElse(null);
      case "sql" -> new Condition.Sql(text);
      default -> new Condition.Resolved(text);
    };
  }

  private static Condition performed(YamlValue value, String text) {
    Condition.Performed action = new Condition.Performed(text.replaceAll("\\s+", " "));
    String[] parts = action.action().split(" (?=--)");
    String help = FaultGrammar.help(parts[0].replaceFirst("^chaos ?", ""));
    if (!help.startsWith("Usage: " + parts[0] + " FLAGS")
        && !help.startsWith("Usage: " + parts[0] + "\n")) {
      value.reject(
          "must be an operator action listed by chaos --help, such as chaos writes"
              + " freeze, got "
              + text);
      return action;
    }
    for (String flag : List.of(parts).subList(1, parts.length)) {
      if (!help.contains("\n  " + flag.replaceFirst(" .*", "") + " ")) {
        value.reject("has a flag that " + parts[0] + " --help does not list: " + flag);
        return action;
      }
    }
    auditMessage(action.action())
        .filter(line -> !action.matches(line))
        .ifPresent(
            line ->
                value.reject(
                    line.isEmpty()
                        ? "must be an operator action, not a fault injection"
                        : "must match the audit log entry, which omits default values: " + line));
    return action;
  }

  /**
   * The audit log message for an action; an empty string if it is not logged, and absent if
   * required flags are missing.
   */
  private static Optional<String> auditMessage(String action) {
    LineContext allNodes = new LineContext(FaultGrammar.selector("all"), null);
    return Stream.of(LineContext.EMPTY, allNodes)
        .flatMap(given -> command(action, given).stream())
        .findFirst()
        .map(command -> new FaultEvent.Injected("", command, List.of()))
        .map(event -> OperatorLines.of(event).map(LogLine::message).orElse(""));
  }

  private static Optional<FaultCommand> command(String action, LineContext given) {
    try {
      return Optional.of(FaultGrammar.parse(action, given).steps().get(0).command());
    } catch (FaultSyntaxException e) {
      return Optional.empty();
    }
  }

  /**
   * A query that must return an instant vector; null if it has a syntax error, which is reported.
   */
  public @Nullable Expr query(YamlValue value) {
    try {
      Expr expression = promql.parse(value.text());
      if (PromqlEngine.typeOf(expression) != ValueType.VECTOR) {
        value.reject("must return an instant vector, like an alert expression");
      }
      return expression;
    } catch (PromqlParseException e) {
      value.reject(e.offset(), "is not valid PromQL: " + e.reason());
      return null;
    }
  }
}
