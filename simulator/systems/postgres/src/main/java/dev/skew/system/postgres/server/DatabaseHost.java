package dev.skew.system.postgres.server;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.TraceFields;
import dev.skew.system.postgres.engine.Backends;
import dev.skew.system.postgres.engine.DirectConnections;
import dev.skew.system.postgres.engine.Frontend;
import dev.skew.system.postgres.engine.Installation;
import dev.skew.system.postgres.engine.Job;
import dev.skew.system.postgres.engine.Parameter;
import dev.skew.system.postgres.engine.Postgres;
import dev.skew.system.postgres.engine.PostgresEvent;
import dev.skew.system.postgres.engine.Program;
import dev.skew.system.postgres.engine.ReplicationMessage;
import dev.skew.system.postgres.engine.Role;
import dev.skew.system.postgres.engine.ServerControl;
import dev.skew.system.postgres.patroni.Patroni;
import dev.skew.system.postgres.patroni.PatroniHost;
import dev.skew.system.postgres.patroni.RestMessage;
import dev.skew.system.postgres.pooler.PgBouncer;
import dev.skew.world.kv.CancelRequest;
import dev.skew.world.kv.ClientRequest;
import dev.skew.world.kv.PoolOpened;
import dev.skew.world.network.Channel;
import dev.skew.world.network.WireMessage;
import dev.skew.world.node.NodeContext;
import dev.skew.world.node.NodeProcess;
import dev.skew.world.node.ProcessUsage;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The programs of a database host, as its one process: PostgreSQL, Patroni and PgBouncer. */
public final class DatabaseHost implements NodeProcess {

  /** How long a machine takes to come back after its watchdog has reset it. */
  private static final long REBOOT_NANOS = 45 * SimTime.SECOND;

  /** How often a server without Patroni is started again after a crash. */
  private static final long RESTART_NANOS = 5 * SimTime.SECOND;

  private static final long BASE_BYTES = 90L << 20;
  private static final long BACKEND_BYTES = 4L << 20;
  private static final int OPEN_FILES = 60;

  /** A command that an operator or a fault runs on the host itself. */
  public record LocalCommand(Consumer<DatabaseHost> action) implements WireMessage {
    @Override
    public String kind() {
      return "postgres-command";
    }

    @Override
    public int sizeBytes() {
      return 0;
    }

    @Override
    public void describe(TraceFields fields) {}
  }

  private final NodeContext context;
  private final Program program;
  private final ServerControl control;
  private final Frontend frontend;
  private final @Nullable Patroni patroni;
  private final boolean isEstablished;
  private boolean isTickingJobs;
  private boolean isTerminating;

  /**
   * @param isEstablished whether its programs have been running since before the run
   */
  DatabaseHost(
      NodeContext context,
      PostgresSettings settings,
      Installation installation,
      @Nullable PatroniHost patroniHost,
      boolean isEstablished) {
    this.context = context;
    this.isEstablished = isEstablished;
    program = new Program(context, "pgbouncer");
    control = new ServerControl(context, installation);
    frontend =
        settings.pgbouncer().enabled()
            ? new PgBouncer(program, control, settings.pgbouncer())
            : new DirectConnections(program, control, settings.connectionLifetime().toNanos());
    patroni = patroniHost == null ? null : new Patroni(context, patroniHost, control, this::reset);
  }

  public ServerControl control() {
    return control;
  }

  /** PostgreSQL, while it accepts connections. */
  public Optional<Postgres> postgres() {
    return control.running();
  }

  public Optional<Patroni> patroni() {
    return Optional.ofNullable(patroni);
  }

  public Optional<PgBouncer> pgbouncer() {
    return frontend instanceof PgBouncer pooler ? Optional.of(pooler) : Optional.empty();
  }

  @Override
  public void onStart() {
    if (patroni != null) {
      patroni.start(isEstablished);
    } else {
      control.startNow();
      program.every(RESTART_NANOS, this::restartAfterCrash);
    }
    connectAgents();
    program.every(
        SimTime.SECOND,
        () -> {
          connectAgents();
          frontend.catchUp();
        });
    tickJobs();
  }

  private void restartAfterCrash() {
    if (!isTerminating && control.process().isEmpty() && !control.isStarting()) {
      control.start(isRunning -> {});
    }
  }

  /** Patroni and the exporter each keep a connection. */
  private void connectAgents() {
    Backends backends = postgres().map(Postgres::backends).orElse(null);
    if (backends == null) {
      return;
    }
    if (backends.count(Role.POSTGRES) == 0 && patroni != null && patroni.answers()) {
      backends.connect(Role.POSTGRES, "Patroni", null);
    }
    if (backends.count(Role.MONITOR) == 0 && backends.refusal(Role.MONITOR).isEmpty()) {
      backends.connect(Role.MONITOR, Role.MONITOR.label(), null);
    }
  }

  /** Runs the installation's jobs from now on, for as long as it has any. */
  public void tickJobs() {
    List<Job> jobs = control.installation().jobs();
    if (isTickingJobs || jobs.isEmpty()) {
      return;
    }
    for (Job each : List.copyOf(jobs)) {
      postgres().filter(server -> !each.isOver()).ifPresent(each::tick);
    }
    isTickingJobs = true;
    program.after(
        Job.TICK_NANOS,
        () -> {
          isTickingJobs = false;
          tickJobs();
        });
  }

  @Override
  public void onMessage(NodeId from, Channel channel, WireMessage message) {
    if (message instanceof ClientRequest request) {
      context.noteUnsimulatedMessages(request.weight().count() - 1);
      frontend.onRequest(from, request);
    } else if (message instanceof ReplicationMessage replication) {
      control.onMessage(from, replication);
    } else if (message instanceof CancelRequest cancel) {
      frontend.onCancel(new Frontend.Call(from, cancel.id()));
    } else if (message instanceof PoolOpened pool) {
      frontend.onPoolOpened(from, pool);
    } else if (message instanceof RestMessage rest && patroni != null) {
      patroni.onMessage(from, rest);
    } else if (message instanceof LocalCommand command) {
      command.action().accept(this);
    }
  }

  @Override
  public void onTimer(Object token) {
    ((Runnable) token).run();
  }

  @Override
  public void onDisk(Object token) {
    ((Runnable) token).run();
  }

  @Override
  public void onDisconnect(NodeId peer, Channel channel) {
    if (channel == Channel.CLIENT_REQUEST) {
      frontend.onDisconnect(peer);
    }
    onLost(peer, channel, /* isTimeout= */ false);
  }

  @Override
  public void onUnreachable(NodeId peer, Channel channel) {
    onLost(peer, channel, control.installation().environment().timesOut(context.self(), peer));
  }

  private void onLost(NodeId peer, Channel channel, boolean isTimeout) {
    if (channel == Channel.CLIENT_REQUEST || channel == Channel.CLIENT_REPLY) {
      control.onDisconnect(peer, isTimeout);
    } else if (channel == Channel.SERVICE_REQUEST && patroni != null) {
      patroni.onUnreachable(peer);
    }
  }

  @Override
  public void onTerminate() {
    if (isTerminating) {
      return;
    }
    isTerminating = true;
    if (patroni != null) {
      patroni.terminate(context::exit);
    } else {
      control.stop(context::exit);
    }
  }

  private void reset() {
    program.report(PostgresEvent.Kind.WATCHDOG_FIRED, "");
    context.restart(REBOOT_NANOS);
  }

  /** Keeps the callbacks of this incarnation from acting on the next one. */
  void abandon() {
    program.end();
    control.abandon();
    patroni().ifPresent(Patroni::abandon);
  }

  /** Shared buffers count once they have been used. */
  @Override
  public ProcessUsage usage() {
    Postgres server = control.process().orElse(null);
    if (server == null) {
      return ProcessUsage.MINIMAL;
    }
    int sessions = server.backends().all().size() + server.senders().all().size();
    long buffers =
        Math.min(server.parameters().amount(Parameter.SHARED_BUFFERS), server.data().tableBytes());
    return new ProcessUsage(BASE_BYTES + buffers + sessions * BACKEND_BYTES, OPEN_FILES, sessions);
  }

  @Override
  public double busyWorkers() {
    return postgres().map(server -> server.scans().runnable()).orElse(0.0);
  }

  @Override
  public long estimatedBytes() {
    return 15_000 + usage().connections() * 400L;
  }
}
