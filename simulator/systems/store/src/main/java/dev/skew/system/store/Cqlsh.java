package dev.skew.system.store;

import dev.skew.observe.table.Machine;
import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.Tool;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Turn;
import dev.skew.world.topology.NodeId;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Cassandra's {@code cqlsh}, for single rows of the quorum store. */
record Cqlsh(ToolSpec.Session shell) implements Tool {

  private static final String PORT = String.valueOf(StorePorts.CLIENT);

  static final String USAGE =
      """
      cqlsh [NODE] [-k KEYSPACE] [-e STATEMENTS]   without -e, reads standard input or opens a prompt

      Each keyspace has the one table data, with the text columns key and value. Statements:
        INSERT INTO [KEYSPACE.]data (key, value) VALUES ('KEY', 'VALUE') [USING TIMESTAMP MICROSECONDS];
        UPDATE [KEYSPACE.]data [USING TIMESTAMP MICROSECONDS] SET value = 'VALUE' WHERE key = 'KEY';
        DELETE FROM [KEYSPACE.]data [USING TIMESTAMP MICROSECONDS] WHERE key = 'KEY';
        SELECT key, value, WRITETIME(value) FROM [KEYSPACE.]data WHERE key = 'KEY';
        CONSISTENCY [ONE|TWO|THREE|QUORUM|ALL];   ONE at the start
        USE KEYSPACE;
        DESCRIBE KEYSPACES;
        EXIT
      """;

  private static final Options OPTIONS =
      Options.gnu("cqlsh")
          .values("-e --execute", "-k --keyspace", "-u --username", "-p --password")
          .flags("--no-color")
          .unsupported(
              "-f --file -C --color --ssl --debug --encoding --cqlshrc --cqlversion --protocol-version --connect-timeout --request-timeout -t --tty --version")
          .exitCode(2);

  static final ToolSpec SPEC =
      new ToolSpec(
              "cqlsh",
              "write and read a key of the quorum store through one node",
              USAGE,
              StoreSystem.ROLE,
              Cqlsh::new)
          .completing(OPTIONS);

  @Override
  public Turn run(Call call) {
    return OPTIONS.run(call, args -> connect(call, args));
  }

  private Turn connect(Call call, Arguments args) throws OptionException {
    String host =
        args.operand(0).isEmpty() ? call.variable("CQLSH_HOST", "127.0.0.1") : args.operand(0);
    String port = args.operand(1).isEmpty() ? PORT : args.operand(1);
    NodeId node = resolve(call, args, host).orElse(null);
    if (node == null) {
      return connectionError(host, port, "Name or service not known");
    }
    Hosts.Reach reach = reach(shell.hosts(), call.host(), node);
    if (reach != Hosts.Reach.ANSWERS || !port.equals(PORT)) {
      return connectionError(
          host, port, reach == Hosts.Reach.SILENT ? "timed out" : "Connection refused");
    }
    CqlSession session = new CqlSession(shell.hosts(), call.host(), node);
    try {
      if (args.has("-k")) {
        session.use(args.value("-k", ""));
      }
    } catch (CqlException e) {
      return Turn.fail(1, "Connection error: " + e.getMessage());
    }
    return start(session, call, args, host);
  }

  private Optional<NodeId> resolve(Call call, Arguments args, String host) throws OptionException {
    if (!host.equals("127.0.0.1") && !host.equals("localhost")) {
      return shell.hosts().named(host).map(Machine::id);
    }
    if (call.host() == null) {
      throw args.error("no node specified; use cqlsh NODE, or run it on the node");
    }
    return Optional.ofNullable(call.host());
  }

  private Turn start(CqlSession session, Call call, Arguments args, String host)
      throws OptionException {
    if (args.has("-e")) {
      return session.run(args.value("-e", ""));
    }
    if (call.hasInput()) {
      return session.run(call.input());
    }
    if (!call.environment().isTerminal()) {
      throw args.error("interactive mode needs the terminal; use cqlsh -e 'STATEMENT'");
    }
    shell.takePrompt(session);
    return Turn.print("Connected to %s:%s\nUse HELP for help.".formatted(host, PORT));
  }

  /** A node that is drained or joining has closed its client port. */
  static Hosts.Reach reach(Hosts hosts, @Nullable NodeId origin, NodeId node) {
    Hosts.Reach reach = hosts.reach(origin, node);
    boolean isServing =
        hosts.machine(node).process() instanceof StoreServer server && server.isServing();
    return reach == Hosts.Reach.ANSWERS && !isServing ? Hosts.Reach.REFUSES : reach;
  }

  private static Turn connectionError(String host, String port, String cause) {
    return Turn.fail(
        1,
        "Connection error: ('Unable to connect to any servers', {'%s:%s': '%s'})"
            .formatted(host, port, cause));
  }
}
