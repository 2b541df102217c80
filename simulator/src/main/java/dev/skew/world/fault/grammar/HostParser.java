package dev.skew.world.fault.grammar;

import dev.skew.kernel.text.Nearest;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.FaultCommand;
import dev.skew.world.fault.FaultSyntaxException.Mistake;
import dev.skew.world.fault.NodeSelector;
import dev.skew.world.fault.grammar.FaultGrammar.Given;
import dev.skew.world.fault.spi.FaultProvider;
import dev.skew.world.fault.spi.Words;
import dev.skew.world.fault.spi.Words.Word;
import dev.skew.world.plugin.Plugins;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads the commands that a runbook types on a node itself; each becomes the fault that it is. */
record HostParser(Words words, Given given, List<Mistake> mistakes) {

  static final Map<String, Function<Words, List<Fault>>> COMMANDS = new LinkedHashMap<>();

  static {
    Plugins.of(FaultProvider.class).forEach(each -> COMMANDS.putAll(each.hostCommands()));
  }

  List<FaultCommand> parse(Word name) {
    Function<Words, List<Fault>> command = COMMANDS.get(name.text());
    if (command == null) {
      List<String> known = new java.util.ArrayList<>(List.of("chaos"));
      known.addAll(COMMANDS.keySet());
      mistakes.add(
          new Mistake(
              name.offset(),
              "unknown command \"" + name.text() + "\"" + Nearest.hint(name.text(), known)));
      return List.of();
    }
    NodeSelector nodes = given.nodes();
    if (nodes == null) {
      mistakes.add(
          new Mistake(
              name.offset(),
              name.text()
                  + " is a host command; select its hosts with the \"nodes\" field, such as"
                  + " nodes: 20%"));
    }
    try {
      NodeSelector on = nodes == null ? NodeSelector.ALL : nodes;
      return command.apply(words).stream().map(fault -> on(fault, on, given.lasting())).toList();
    } catch (IllegalArgumentException wrong) {
      mistakes.add(new Mistake(name.offset(), name.text() + ": " + wrong.getMessage()));
      return List.of();
    }
  }

  private static FaultCommand on(Fault fault, NodeSelector nodes, @Nullable Duration lasting) {
    return new FaultCommand(fault, nodes, FaultCommand.Require.ANY, lasting);
  }
}
