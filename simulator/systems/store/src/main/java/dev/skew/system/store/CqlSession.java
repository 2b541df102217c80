package dev.skew.system.store;

import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.shell.Acts;
import dev.skew.rehearse.shell.Foreground;
import dev.skew.rehearse.shell.Hazard;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.Steps;
import dev.skew.rehearse.shell.Turn;
import dev.skew.system.store.CqlStatement.Plain;
import dev.skew.system.store.CqlStatement.RowName;
import dev.skew.world.quorum.KeyspaceSettings;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** One run of cqlsh, which sends all its statements to the node that it has connected to. */
final class CqlSession implements Foreground {

  private static final int STATEMENT_FAILED = 2;

  /** The commands of cqlsh itself, which need no semicolon. */
  private static final Pattern SHELL_COMMAND =
      Pattern.compile("(?is)\\s*(consistency|desc|describe|help|exit|quit)\\b.*");

  private final Hosts hosts;
  private final @Nullable NodeId origin;
  private final NodeId coordinator;
  private ConsistencyLevel level = ConsistencyLevel.ONE;
  private String keyspace = "";
  private String unfinished = "";
  private boolean hasEnded;

  /**
   * @param origin the machine on which it runs; null for the bastion
   */
  CqlSession(Hosts hosts, @Nullable NodeId origin, NodeId coordinator) {
    this.hosts = hosts;
    this.origin = origin;
    this.coordinator = coordinator;
  }

  @Override
  public String name() {
    return "cqlsh";
  }

  @Override
  public String prompt() {
    if (!unfinished.isEmpty()) {
      return "   ...> ";
    }
    return keyspace.isEmpty() ? "cqlsh> " : "cqlsh:" + keyspace + "> ";
  }

  @Override
  public boolean startsWork(String line) {
    return line.contains(";");
  }

  @Override
  public Turn read(String line) {
    String text = unfinished + line;
    boolean isComplete = SHELL_COMMAND.matcher(text).matches() || CqlTokens.isComplete(text);
    unfinished = isComplete ? "" : text + "\n";
    return isComplete ? run(text) : Turn.print("");
  }

  @Override
  public String interrupt() {
    unfinished = "";
    return "";
  }

  @Override
  public boolean hasEnded() {
    return hasEnded;
  }

  /** Runs statements, and continues after one that fails. */
  Turn run(String text) {
    return Steps.each(CqlTokens.statementsOf(text), this::run);
  }

  private Turn run(CqlTokens tokens) {
    try {
      return hasEnded ? Turn.print("") : run(new CqlParser(tokens).parse());
    } catch (CqlException e) {
      return Turn.fail(STATEMENT_FAILED, String.valueOf(e.getMessage()));
    }
  }

  private Turn run(CqlStatement statement) throws CqlException {
    if (statement instanceof CqlStatement.Select select) {
      return select(select);
    } else if (statement instanceof CqlStatement.Write write) {
      return write(write);
    } else if (statement instanceof CqlStatement.Consistency consistency) {
      return consistency.level().map(this::setLevel).orElseGet(this::showLevel);
    } else if (statement instanceof CqlStatement.Use use) {
      use(use.keyspace());
      return Turn.print("");
    } else if (statement instanceof CqlStatement.Destroy destroy) {
      return refuse(destroy);
    }
    return switch ((Plain) statement) {
      case DESCRIBE_KEYSPACES -> Turn.print("\n" + String.join("  ", keyspaces()) + "\n\n");
      case HELP -> Turn.print(Cqlsh.USAGE);
      case EXIT -> exit();
    };
  }

  private Turn setLevel(ConsistencyLevel chosen) {
    level = chosen;
    return Turn.print("Consistency level set to " + level.name() + ".");
  }

  private Turn showLevel() {
    return Turn.print("Current consistency level is " + level.name() + ".");
  }

  void use(String name) throws CqlException {
    keyspace = existing(name);
  }

  private Turn exit() {
    hasEnded = true;
    return Turn.print("");
  }

  private Turn refuse(CqlStatement.Destroy destroy) {
    return Hazard.serious(
            coordinator.name(),
            "ran " + destroy.verb() + " in cqlsh",
            "the rows are deleted on all replicas, and only a snapshot can bring them back")
        .refuse(destroy.verb());
  }

  private Turn select(CqlStatement.Select select) throws CqlException {
    return send(
        new KeyAction.Get(keyOf(select.row()), level),
        answer ->
            answer instanceof KeyAnswer.Found found
                ? CqlResults.table(select, found.values(), found.writtenMicros())
                : CqlResults.table(select, List.of(), 0));
  }

  private Turn write(CqlStatement.Write write) throws CqlException {
    String key = keyOf(write.row());
    long micros = write.timestampMicros().orElseGet(() -> ownTimestampMicros(key));
    KeyAction action =
        write.value().isPresent()
            ? new KeyAction.Put(key, storable(write.value().get()), level, micros)
            : new KeyAction.Delete(key, level, micros);
    return send(action, answer -> "");
  }

  /** Cassandra's cqlsh stamps each write by the clock of the machine on which it runs. */
  private long ownTimestampMicros(String key) {
    StoreDeployment store = StoreSystem.deployment(hosts);
    boolean stamps = store.isLikeCassandra() || store.hasClientTimestamps();
    if (!stamps || !store.terminal().acceptsTimestamps(key)) {
      return 0;
    }
    long micros = hosts.premises().dateNanos(origin) / SimTime.MICROSECOND;
    return Math.max(1, Math.min(micros, KeyAction.MAX_TIMESTAMP_MICROS));
  }

  private Turn send(KeyAction action, Function<KeyAnswer, String> output) {
    if (Cqlsh.reach(hosts, origin, coordinator) != Hosts.Reach.ANSWERS) {
      return Turn.fail(
          STATEMENT_FAILED, "NoHostAvailable: Unable to complete the operation against any hosts");
    }
    return Acts.of(
        chaos(action).on(coordinator),
        outcome -> {
          KeyAnswer answer = KeyAnswer.of(outcome.isDone(), outcome.said());
          if (answer instanceof KeyAnswer.Failed failed) {
            return Turn.fail(STATEMENT_FAILED, CqlResults.error(failed, action.isRead()));
          }
          return answer instanceof KeyAnswer.Refused refused
              ? Turn.fail(STATEMENT_FAILED, "cqlsh: " + refused.reason())
              : Turn.print(output.apply(answer));
        });
  }

  /** The key in the store, which starts with its keyspace. Logs show it in that form. */
  private String keyOf(RowName row) throws CqlException {
    if (row.keyspace().isEmpty() && keyspace.isEmpty()) {
      throw CqlException.invalid(
          "No keyspace has been specified. USE a keyspace, or explicitly specify keyspace.tablename");
    }
    if (row.key().isEmpty()) {
      throw CqlException.invalid("Key may not be empty");
    }
    String prefix = existing(row.keyspace().isEmpty() ? keyspace : row.keyspace()) + ":";
    return storable(row.key().startsWith(prefix) ? row.key() : prefix + row.key());
  }

  private String existing(String name) throws CqlException {
    if (!keyspaces().contains(name)) {
      throw CqlException.invalid("keyspace " + name + " does not exist");
    }
    return name;
  }

  private List<String> keyspaces() {
    return StoreSystem.deployment(hosts).store().keyspaces().stream()
        .map(KeyspaceSettings::name)
        .toList();
  }

  private static String storable(String text) throws CqlException {
    if (!KeyAction.fits(text)) {
      throw CqlException.unsupported("a key or value this long (600 bytes always fit)");
    }
    return text;
  }
}
