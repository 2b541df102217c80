package dev.skew.rehearse.shell;

import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.simulation.AlertHistory;
import dev.skew.world.plugin.Plugins;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A tool that a {@link Toolbox} adds to the shell.
 *
 * @param about one line for {@code help}
 * @param usage its forms, one per line, for {@code man}; its subcommands and options are also
 *     offered for completion
 * @param role the nodes that have it besides the bastion: a role, {@link #EVERYWHERE} or {@link
 *     #BASTION}
 * @param factory creates it for one session
 * @param completer offers more words than the usage names
 */
public record ToolSpec(
    String name,
    String about,
    String usage,
    String role,
    Function<Session, Tool> factory,
    Completer completer) {

  public static final String EVERYWHERE = "";
  public static final String BASTION = "(bastion)";

  /** Proposes the next word of a command. The shell keeps those that match what is typed. */
  @FunctionalInterface
  public interface Completer {

    /**
     * The candidates.
     *
     * @param before the complete arguments before the cursor
     */
    List<String> candidates(Session session, List<String> before);
  }

  /**
   * The services available to a tool. Changes go through {@link Acts}, so that they are recorded.
   */
  public interface Session {

    Hosts hosts();

    Queries queries();

    Monitoring monitoring();

    /** The alerts and notifications until now. */
    AlertHistory alerts();

    VirtualFiles files();

    /**
     * The variables that a login on the bastion exports. A factory may add to them; a running tool
     * reads {@link Call#variable}.
     */
    Map<String, String> variables();

    /**
     * What a tool remembers between calls. A server stores it with the session, unlike the fields
     * of the tool.
     *
     * @param name permanent, and without spaces
     */
    default Map<String, String> state(String name) {
      return new TreeMap<>();
    }

    /**
     * Counts work toward the step limit of the line. A step is about as much as a simple builtin
     * does; every call of a tool already costs 25.
     */
    default void charge(long steps) {}

    /** Gives a program the lines that are typed after the current one. */
    default void takePrompt(Foreground program) {}

    /** Runs another tool or builtin, with the host, input and environment of the call. */
    Turn run(Call call);

    /**
     * Runs a command as root on a host, as {@code kubectl exec} does.
     *
     * @param command the name and the arguments
     */
    default Turn run(Call parent, @Nullable NodeId host, List<String> command, Input input) {
      Call.Environment environment =
          new Call.Environment(Map.of(), "/", "root", parent.environment().isTerminal());
      List<String> words = command.subList(1, command.size());
      return run(new Call(command.get(0), words, input, host, parent.depth() + 1, environment));
    }
  }

  public ToolSpec(
      String name, String about, String usage, String role, Function<Session, Tool> factory) {
    this(name, about, usage, role, factory, (session, before) -> List.of());
  }

  /** The body of a tool whose options have been parsed. */
  @FunctionalInterface
  public interface Body {
    Turn run(Session session, Call call, Arguments args) throws OptionException;
  }

  /** A tool on every host that parses its options and offers them for completion. */
  public static ToolSpec of(String name, String about, String usage, Options options, Body body) {
    Function<Session, Tool> factory =
        session -> call -> options.run(call, args -> body.run(session, call, args));
    return new ToolSpec(name, about, usage, EVERYWHERE, factory).completing(options);
  }

  /** The same tool, which answers a lone {@code --help} with its manual page and does not run. */
  public ToolSpec withHelp() {
    Function<Session, Tool> helping =
        session -> {
          Tool tool = factory.apply(session);
          return call ->
              call.words().equals(List.of("--help"))
                  ? Turn.print(StandardTools.page(name, about, usage))
                  : tool.run(call);
        };
    return new ToolSpec(name, about, usage, role, helping, completer);
  }

  /** The same tool with more completions. */
  public ToolSpec completing(Completer more) {
    return new ToolSpec(
        name,
        about,
        usage,
        role,
        factory,
        (session, before) -> {
          List<String> all = new ArrayList<>(completer.candidates(session, before));
          all.addAll(more.candidates(session, before));
          return all;
        });
  }

  /** The same tool, completing these options. */
  public ToolSpec completing(Options options) {
    return completing((session, before) -> options.names());
  }

  /** The systems, followed by the toolboxes that belong to none. */
  public static List<Toolbox> toolboxes() {
    List<Toolbox> all = new ArrayList<>(Plugins.of(ToolProvider.class));
    ServiceLoader.load(Toolbox.class, Toolbox.class.getClassLoader()).stream()
        .sorted(Comparator.comparing(provider -> provider.type().getName()))
        .forEach(provider -> all.add(provider.get()));
    return all;
  }

  static List<ToolSpec> all() {
    return toolboxes().stream().flatMap(each -> each.tools().stream()).toList();
  }
}
