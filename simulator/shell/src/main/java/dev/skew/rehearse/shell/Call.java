package dev.skew.rehearse.shell;

import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One invocation of a tool.
 *
 * @param tool its name, without a directory
 * @param words the arguments
 * @param host the machine on which it runs, null for the bastion
 * @param depth the number of commands that enclose it
 */
public record Call(
    String tool,
    List<String> words,
    Input stdin,
    @Nullable NodeId host,
    int depth,
    Environment environment) {

  /**
   * What a process inherits.
   *
   * @param variables the exported ones
   * @param directory the working directory, absolute
   * @param isTerminal whether standard output goes to the terminal
   */
  public record Environment(
      Map<String, String> variables, String directory, String user, boolean isTerminal) {

    static final Environment LOGIN = new Environment(Map.of(), VirtualFiles.HOME, "oncall", true);
  }

  public Call {
    words = List.copyOf(words);
  }

  /** A call with the environment of a fresh login. */
  public Call(String tool, List<String> words, String input, @Nullable NodeId host, int depth) {
    this(
        tool,
        words,
        input.isEmpty() ? Input.terminal() : Input.of(input),
        host,
        depth,
        Environment.LOGIN);
  }

  /** Reads all of standard input. Input that a tool does not read is left for the next command. */
  public String input() {
    return stdin.readAll();
  }

  /** Whether standard input is a pipe, a file or a here-document, even an empty one. */
  public boolean hasInput() {
    return !stdin.isTerminal();
  }

  /** An exported variable. */
  public String variable(String name, String fallback) {
    return environment.variables().getOrDefault(name, fallback);
  }

  /** Whether it runs under sudo or as root. */
  public boolean isRoot() {
    return environment.user().equals("root");
  }

  /** The same call with other arguments. */
  public Call withWords(List<String> others) {
    return new Call(tool, others, stdin, host, depth, environment);
  }
}
