package dev.skew.world.fault.grammar;

import dev.skew.kernel.text.Suggestions;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.FaultCommand;
import dev.skew.world.fault.FaultCommand.Require;
import dev.skew.world.fault.FaultScript;
import dev.skew.world.fault.FaultSyntaxException;
import dev.skew.world.fault.FaultSyntaxException.Mistake;
import dev.skew.world.fault.NodeSelector;
import dev.skew.world.fault.grammar.FaultGrammar.LineContext;
import dev.skew.world.fault.spi.FaultProvider;
import dev.skew.world.fault.spi.Words;
import dev.skew.world.fault.spi.Words.Word;
import dev.skew.world.plugin.Plugins;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Parses the commands that a runbook runs on a node into the equivalent faults. */
record HostParser(Words words, LineContext context, List<Mistake> errors) {

  static final Map<String, Function<Words, List<Fault>>> COMMANDS = new LinkedHashMap<>();

  static {
    Plugins.of(FaultProvider.class).forEach(each -> COMMANDS.putAll(each.hostCommands()));
  }

  List<FaultCommand> parse(Word name) {
    Function<Words, List<Fault>> command = COMMANDS.get(name.text());
    if (command == null) {
      return translate(name);
    }
    NodeSelector nodes = context.nodes();
    if (nodes == null) {
      errors.add(
          new Mistake(
              name.offset(),
              name.text()
                  + " is a host command; select its hosts with the \"nodes\" field, such as"
                  + " nodes: 20%"));
    }
    try {
      NodeSelector targets = nodes == null ? NodeSelector.ALL : nodes;
      return command.apply(words).stream()
          .map(fault -> new FaultCommand(fault, targets, Require.ANY, context.duration()))
          .toList();
    } catch (IllegalArgumentException e) {
      errors.add(new Mistake(name.offset(), name.text() + ": " + e.getMessage()));
      return List.of();
    }
  }

  /** Parses a line of the shell as the {@code chaos} command that it stands for. */
  private List<FaultCommand> translate(Word name) {
    List<String> line = new ArrayList<>(List.of(name.text()));
    while (words.hasNext()) {
      line.add(words.next().text());
    }
    Optional<String> exact =
        Plugins.of(FaultProvider.class).stream()
            .flatMap(each -> each.exactCommand(line).stream())
            .findFirst();
    if (exact.isEmpty()) {
      errors.add(
          new Mistake(name.offset(), "unknown command \"" + name.text() + "\"" + hint(name, line)));
      return List.of();
    }
    try {
      return FaultGrammar.parse(exact.get(), context).steps().stream()
          .map(FaultScript.Step::command)
          .toList();
    } catch (FaultSyntaxException e) {
      for (Mistake each : e.mistakes()) {
        errors.add(new Mistake(name.offset(), "as " + exact.get() + ": " + each.message()));
      }
      return List.of();
    }
  }

  private static String hint(Word name, List<String> line) {
    List<String> known = new ArrayList<>(List.of("chaos"));
    known.addAll(COMMANDS.keySet());
    return Plugins.of(FaultProvider.class).stream()
        .flatMap(each -> each.equivalentCommand(line).stream())
        .findFirst()
        .map(command -> "; it runs only in the shell, so use " + command)
        .orElseGet(() -> Suggestions.hint(name.text(), known));
  }
}
