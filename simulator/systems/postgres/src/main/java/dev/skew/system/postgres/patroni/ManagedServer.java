package dev.skew.system.postgres.patroni;

import static dev.skew.kernel.Checks.check;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.JsonText;
import dev.skew.observe.log.LogLine.Level;
import dev.skew.system.postgres.engine.DataDirectory;
import dev.skew.system.postgres.engine.Parameter;
import dev.skew.system.postgres.engine.Postgres;
import dev.skew.system.postgres.engine.PostgresEvent;
import dev.skew.system.postgres.engine.Program;
import dev.skew.system.postgres.engine.ServerControl;
import dev.skew.system.postgres.engine.Slot;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The local server as Patroni manages it. One long action runs at a time, beside the HA loop. */
final class ManagedServer {

  private final Program program;
  private final PatroniHost host;
  private final ServerControl control;
  private final Runnable wakeUp;
  private String state = "stopped";
  private String role;
  private @Nullable String action;
  private String standbyNames;
  private boolean isRecovering;
  private boolean hasTriedRecovery;
  private boolean isLeavingSyncSet;

  ManagedServer(Program program, PatroniHost host, ServerControl control, Runnable wakeUp) {
    this.program = program;
    this.host = host;
    this.control = control;
    this.wakeUp = wakeUp;
    this.standbyNames =
        data()
            .map(each -> each.configuration().get(Parameter.SYNCHRONOUS_STANDBY_NAMES))
            .filter(any -> host.config().isSynchronous())
            .orElse("");
    this.role = roleOfData();
  }

  private String roleOfData() {
    return data().map(each -> each.isStandby() ? "replica" : "master").orElse("uninitialized");
  }

  /** The same server for the code that runs after SIGTERM. */
  ManagedServer continueIn(Program other) {
    ManagedServer next = new ManagedServer(other, host, control, () -> {});
    next.state = state;
    next.role = role;
    return next;
  }

  Optional<Postgres> running() {
    return control.running();
  }

  Optional<DataDirectory> data() {
    return control.installation().data();
  }

  boolean isPrimary() {
    return control.isPrimary();
  }

  /** What has been written, or received by a standby; 0 without data. */
  long lsn() {
    return data().map(each -> each.wal().flushLsn()).orElse(0L);
  }

  String state() {
    return state;
  }

  String role() {
    return role;
  }

  Optional<String> action() {
    return Optional.ofNullable(action);
  }

  /** Notes what has happened to the server without Patroni. */
  void refresh() {
    if (action == null && running().isPresent()) {
      state = "running";
      if (isPrimary()) {
        role = "master";
      } else if (!role.equals("promoted")) {
        role = "replica";
      }
    } else if (action == null && state.equals("running")) {
      state = host.config().isPaused() ? "stopped" : "crashed";
    }
  }

  /** Whether it has tried to start the server since the last call, and failed. */
  boolean takeStartFailure() {
    boolean hasFailed = isRecovering && running().isEmpty();
    isRecovering = false;
    return hasFailed;
  }

  /** Writes {@code postgresql.conf}, and reloads it if it has changed. */
  void configure() {
    Map<Parameter, String> values = host.config().parameters();
    if (host.config().isSynchronous()) {
      values.put(Parameter.SYNCHRONOUS_STANDBY_NAMES, standbyNames);
    }
    if (data().filter(each -> each.configure(values, /* byPatroni= */ true)).isPresent()) {
      running().ifPresent(Postgres::reload);
    }
  }

  /** Sets the synchronous standbys. In strict mode, none means any. */
  void setStandbyNames(List<String> names) {
    String quoted = names.stream().map(name -> '"' + name + '"').collect(Collectors.joining(","));
    String value = names.size() > 1 ? names.size() + " (" + quoted + ")" : quoted;
    value = names.isEmpty() && host.config().isStrict() ? "*" : value;
    if (!value.equals(standbyNames)) {
      standbyNames = value;
      program.report(PostgresEvent.Kind.SYNCHRONOUS_STANDBYS_SET, value);
      configure();
    }
  }

  /** Points the standby at a server, or at none. */
  void follow(Optional<NodeId> upstream) {
    DataDirectory data = data().orElseThrow();
    boolean usesSlot = upstream.isPresent() && host.config().usesSlots();
    String slot = usesSlot ? Slot.nameFor(program.self().name()) : "";
    boolean isChanged = !data.upstream().equals(upstream) || !data.upstreamSlot().equals(slot);
    data.follow(upstream.orElse(null), slot);
    if (isChanged) {
      running().ifPresent(Postgres::reload);
    }
  }

  /**
   * PostgreSQL 14 pauses its replay if a limit is below the primary's, so Patroni ends any pause.
   */
  void resumeReplay() {
    if (running().filter(each -> each.replay().isPaused()).isPresent()) {
      program.log(Level.INFO, "Resuming paused WAL replay for PostgreSQL 14+");
      running().orElseThrow().replay().setPaused(false);
    }
  }

  /** Starts an action, whose end wakes the loop. */
  void run(String name, Consumer<Runnable> work) {
    check(action == null, "%s starts during %s", name, String.valueOf(action));
    action = name;
    work.accept(
        () -> {
          action = null;
          refresh();
          wakeUp.run();
        });
  }

  /** Patroni always starts a standby, and promotes it afterwards if it has the lock. */
  void startAsStandby(Optional<NodeId> upstream, Runnable next) {
    standbyNames = "";
    follow(upstream);
    start(next);
  }

  void start(Runnable next) {
    state = "starting";
    role = roleOfData();
    hasTriedRecovery = false;
    isRecovering = true;
    configure();
    control.start(
        program.guard(
            isRunning -> {
              state = isRunning ? "running" : "start failed";
              next.run();
            }));
  }

  void stop(Runnable next) {
    state = "stopping";
    control.stop(
        program.guard(
            () -> {
              state = "stopped";
              next.run();
            }));
  }

  /** Stops a primary in fast mode. */
  void demote(String mode, Runnable next) {
    onDemoted(mode);
    stop(next);
  }

  void demoteImmediately(String mode) {
    onDemoted(mode);
    control.stopImmediately();
    state = "stopped";
  }

  private void onDemoted(String mode) {
    program.log(Level.INFO, "Demoting self (" + mode + ")");
    program.report(PostgresEvent.Kind.DEMOTED, mode);
    role = "demoted";
  }

  void promote() {
    role = "promoted";
    running().orElseThrow().promote(program.guard(wakeUp));
  }

  /** Whether it was a primary that did not shut down, and has not been recovered since. */
  boolean needsCrashRecovery() {
    return !hasTriedRecovery
        && data().filter(each -> !each.isShutDown() && !each.isStandby()).isPresent();
  }

  void recoverFromCrash(Runnable next) {
    hasTriedRecovery = true;
    program.after(
        SimTime.SECOND,
        () -> {
          if (!control.recoverInSingleUserMode()) {
            program.log(Level.ERROR, "Crash recovery finished with code=1");
          }
          next.run();
        });
  }

  void rewind(NodeId source, Runnable next) {
    stop(
        () ->
            control.rewindFrom(
                source,
                program.guard(
                    isDone -> {
                      isRecovering = !isDone;
                      program.log(Level.INFO, "pg_rewind exit code=" + (isDone ? 0 : 1));
                      if (isDone) {
                        program.report(PostgresEvent.Kind.REWOUND, source.name());
                      } else {
                        program.log(
                            Level.ERROR, "Failed to rewind from healthy primary: " + source.name());
                      }
                      next.run();
                    })));
  }

  /** Replaces the data directory with a base backup, and starts a standby. */
  void reinitialize(NodeId source, Runnable next) {
    control.stopImmediately();
    state = "creating replica";
    role = "uninitialized";
    data()
        .ifPresent(
            any -> program.log(Level.INFO, "Removing data directory: " + DataDirectory.PATH));
    control.cloneFrom(
        source,
        program.guard(
            isDone -> {
              String from = "from leader '" + source.name() + "'";
              program.log(
                  isDone ? Level.INFO : Level.ERROR,
                  (isDone ? "bootstrapped " : "failed to bootstrap ") + from);
              if (isDone) {
                program.report(PostgresEvent.Kind.CLONED, source.name());
                startAsStandby(Optional.of(source), next);
              } else {
                state = "stopped";
                isRecovering = true;
                next.run();
              }
            }));
  }

  /** Before a synchronous standby stops, it asks the primary to choose another. */
  void leaveSyncSet(Dcs dcs, Runnable next) {
    if (!host.config().isSynchronous() || dcs.hasLock()) {
      next.run();
      return;
    }
    isLeavingSyncSet = true;
    long deadlineNanos = program.nowNanos() + 2 * host.config().loopWaitNanos();
    dcs.publishMember(memberJson(), () -> awaitRelease(dcs, deadlineNanos, next));
  }

  private void awaitRelease(Dcs dcs, long deadlineNanos, Runnable next) {
    Runnable proceed =
        () -> {
          isLeavingSyncSet = false;
          next.run();
        };
    dcs.load(
        () -> {
          if (dcs.known().syncStandbys().contains(program.self().name())
              && program.nowNanos() < deadlineNanos) {
            program.log(Level.INFO, "Waiting for primary to release us from synchronous standby");
            program.after(2 * SimTime.SECOND, () -> awaitRelease(dcs, deadlineNanos, next));
          } else {
            proceed.run();
          }
        },
        proceed);
  }

  String memberJson() {
    String name = program.self().name();
    ObjectNode json = JsonText.mapper().createObjectNode();
    json.put("conn_url", "postgres://" + name + ":" + Postgres.PORT + "/postgres")
        .put("api_url", Patroni.apiUrl(name))
        .put("state", state)
        .put("role", role)
        .put("version", host.version());
    if (isLeavingSyncSet) {
      json.putObject("tags").put("nosync", true);
    }
    running()
        .ifPresent(
            server -> {
              if (!server.parameters().pendingRestart().isEmpty()) {
                json.put("pending_restart", true);
              }
              json.put("xlog_location", lsn()).put("timeline", server.data().wal().timeline().id());
            });
    if (host.config().isPaused()) {
      json.put("pause", true);
    }
    return json.toString();
  }
}
