package dev.skew.rehearse.shell.interpreter;

import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.SavedSession;
import dev.skew.rehearse.shell.syntax.Command;
import dev.skew.rehearse.shell.syntax.Parser;
import dev.skew.rehearse.shell.syntax.SyntaxException;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The entries of one shell in the stack that ssh, sudo and su build.
 *
 * @param depth 0 for the first shell on the bastion
 */
record SavedLogin(SavedSession saved, int depth) {

  private String kind(String part) {
    return depth == 0 ? part : part + "@" + depth;
  }

  void save(ShellState state) {
    String login = kind("login");
    saved.put(login, "user", List.of(state.user, state.host == null ? "" : state.host.name()));
    saved.put(login, "directory", state.directory);
    saved.put(login, "status", String.valueOf(state.status));
    saved.put(login, "trap", state.exitTrap);
    if (!state.options.isEmpty()) {
      saved.put(login, "options", List.copyOf(state.options));
    }
    if (!state.arguments.isEmpty() && !state.canReturn) {
      saved.put(login, "arguments", state.arguments);
    }
    state
        .variables
        .global()
        .forEach((name, each) -> saved.put(kind("variable"), name, fields(each)));
    state.functions.forEach((name, each) -> saved.put(kind("function"), name, each.source()));
    state.aliases.forEach((name, text) -> saved.put(kind("alias"), name, text));
  }

  /** The value and index of each element, and then the attributes. */
  private static List<String> fields(Variable variable) {
    List<String> fields = new ArrayList<>();
    variable.elements().forEach((index, value) -> fields.addAll(List.of(value, index)));
    fields.add(variable.attributes());
    return fields;
  }

  private static Variable variable(List<String> fields) {
    Map<String, String> elements = new LinkedHashMap<>();
    for (int i = 0; i + 1 < fields.size(); i += 2) {
      elements.put(fields.get(i + 1), fields.get(i));
    }
    return new Variable(Map.of(), fields.get(fields.size() - 1), 0).with(elements);
  }

  /**
   * The shell at this depth, if there was one.
   *
   * @param lost receives what cannot be restored
   */
  Optional<ShellState> restore(Hosts hosts, List<String> lost) {
    String login = kind("login");
    List<String> user = saved.fields(login, "user");
    if (user.isEmpty()) {
      return Optional.empty();
    }
    String hostName = user.get(1);
    NodeId host = hostName.isEmpty() ? null : hosts.resolve(hostName).orElse(null);
    if (host == null && !hostName.isEmpty()) {
      lost.add("the login on " + hostName);
      return Optional.empty();
    }
    ShellState state =
        new ShellState(host, user.get(0), saved.value(login, "directory", "/"), new Variables());
    state.status = Integer.parseInt(saved.value(login, "status", "0"));
    state.exitTrap = saved.value(login, "trap", "");
    state.options.addAll(saved.fields(login, "options"));
    state.arguments = saved.fields(login, "arguments");
    saved
        .all(kind("variable"))
        .forEach((name, fields) -> state.variables.restore(name, variable(fields)));
    saved.all(kind("alias")).forEach((name, fields) -> state.aliases.put(name, fields.get(0)));
    saved
        .all(kind("function"))
        .forEach(
            (name, fields) ->
                function(fields.get(0))
                    .ifPresentOrElse(
                        each -> state.functions.put(name, each),
                        () -> lost.add("function " + name)));
    return Optional.of(state);
  }

  /**
   * Returns empty if the source is incomplete, because a here-document followed the closing brace.
   */
  private static Optional<Command.Definition> function(String source) {
    try {
      return Optional.of(
          (Command.Definition) ((Command.Sequence) Parser.parse(source)).commands().get(0));
    } catch (SyntaxException e) {
      return Optional.empty();
    }
  }
}
