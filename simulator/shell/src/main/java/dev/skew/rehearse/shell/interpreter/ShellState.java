package dev.skew.rehearse.shell.interpreter;

import dev.skew.rehearse.shell.Jump;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.VirtualFiles;
import dev.skew.rehearse.shell.syntax.Command;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The state of one shell process; a subshell gets a copy. */
final class ShellState {

  static final String USER = "oncall";
  static final int MAX_DEFINITIONS = 200;

  private static final String PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

  /** Null for the bastion. */
  final @Nullable NodeId host;

  final String user;
  final Variables variables;
  final Map<String, Command.Definition> functions = new TreeMap<>();
  final Map<String, String> aliases = new TreeMap<>();

  /** The aliases being expanded, which do not expand again. */
  final Set<String> expanding = new TreeSet<>();

  /** The options of {@code set -o} that are on. */
  final Set<String> options = new TreeSet<>();

  String directory;
  String name = "bash";
  List<String> arguments = List.of();
  String exitTrap = "";
  int status;

  /** The status of the last command substitution in the current command. */
  int substitutionStatus;

  /** The number of enclosing loops. */
  int loops;

  boolean canReturn;

  /** A shell that inherits an environment. */
  ShellState(
      @Nullable NodeId host, String user, String directory, Map<String, String> environment) {
    this(host, user, directory, new Variables());
    variables.set("IFS", " \t\n");
    variables.set("HOSTNAME", hostName());
    variables.set("UID", String.valueOf(uid()));
    variables.set("EUID", String.valueOf(uid()));
    environment.forEach(variables::export);
    variables.export("PWD", directory);
  }

  ShellState(@Nullable NodeId host, String user, String directory, Variables variables) {
    this.host = host;
    this.user = user;
    this.directory = directory;
    this.variables = variables;
  }

  /** The shell of a user who has just logged in. */
  static ShellState login(ToolSpec.Session session, @Nullable NodeId host, String user) {
    String home = user.equals("root") ? "/root" : VirtualFiles.HOME;
    Map<String, String> environment = new TreeMap<>(host == null ? session.variables() : Map.of());
    environment.putAll(
        Map.of("HOME", home, "USER", user, "LOGNAME", user, "SHELL", "/bin/bash", "PATH", PATH));
    return new ShellState(host, user, home, environment);
  }

  /** A subshell. */
  ShellState copy() {
    ShellState copy = new ShellState(host, user, directory, variables.copy());
    copy.functions.putAll(functions);
    copy.aliases.putAll(aliases);
    copy.expanding.addAll(expanding);
    copy.options.addAll(options);
    copy.name = name;
    copy.arguments = arguments;
    copy.status = status;
    copy.loops = loops;
    copy.canReturn = canReturn;
    return copy;
  }

  /** A new program, which inherits only the exported variables. */
  ShellState child() {
    return new ShellState(host, user, directory, variables.exported());
  }

  String hostName() {
    return host == null ? "skew" : host.name();
  }

  int uid() {
    return user.equals("root") ? 0 : 1000;
  }

  static <T> void define(Map<String, T> definitions, String name, T definition) {
    if (definitions.size() >= MAX_DEFINITIONS && !definitions.containsKey(name)) {
      throw Jump.limit("a shell can have " + MAX_DEFINITIONS + " functions and as many aliases");
    }
    definitions.put(name, definition);
  }
}
