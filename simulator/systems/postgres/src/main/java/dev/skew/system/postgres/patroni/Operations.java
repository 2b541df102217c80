package dev.skew.system.postgres.patroni;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.JsonText;
import dev.skew.system.postgres.engine.Program;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The requests of Patroni's REST API that change the cluster. */
public final class Operations {

  /** The response to a request that needs the DCS while it is unreachable. */
  static final String DCS_UNAVAILABLE = "DCS is not accessible";

  /** A forced reinitialization cancels another action. Here it waits for a short one to end. */
  private static final long FORCE_WAIT_NANOS = 3 * SimTime.SECOND;

  /** Receives whether a request has succeeded, and the body of its response. */
  @FunctionalInterface
  public interface Response {
    void send(boolean isDone, String body);
  }

  private final Patroni patroni;
  private final Program program;
  private final Dcs dcs;
  private final ManagedServer server;

  Operations(Patroni patroni) {
    this.patroni = patroni;
    this.program = patroni.program();
    this.dcs = patroni.dcs();
    this.server = patroni.server();
  }

  /** {@code PATCH /config}, with values by their dotted paths. */
  public void editConfig(Map<String, String> changes, Response response) {
    withCluster(
        response,
        () -> {
          DynamicConfig changed = dcs.known().config().orElse(patroni.config()).with(changes);
          dcs.replace(
              ClusterState.CONFIG,
              changed.toString(),
              isDone -> {
                response.send(isDone, isDone ? "Configuration changed" : DCS_UNAVAILABLE);
                patroni.wakeUp();
              });
        });
  }

  /** {@code POST /switchover} or {@code /failover}. */
  public void handOver(HandoverRequest request, Response response) {
    Runnable onUnreachable = () -> fail(request, HandoverFailure.DCS_UNAVAILABLE, response);
    program.run(() -> dcs.load(() -> checkHandover(request, response), onUnreachable));
  }

  private record Pending(HandoverRequest request, String formerLeader, Response response) {}

  private void checkHandover(HandoverRequest request, Response response) {
    String leader = dcs.known().leader().orElse("");
    List<String> members = candidates(leader, request.candidate());
    String refusal = refusal(request.isSwitchover(), leader, request.candidate(), members);
    if (!refusal.isEmpty()) {
      response.send(/* isDone= */ false, refusal);
      return;
    }
    patroni
        .peers()
        .statuses(
            members,
            runningPeers -> {
              boolean canLeadItself =
                  members.contains(program.self().name()) && server.running().isPresent();
              if (canLeadItself || !runningPeers.isEmpty()) {
                request(new Pending(request, leader, response));
              } else {
                String action = request.isSwitchover() ? "switchover" : "failover";
                response.send(
                    false, action + " is not possible: no good candidates have been found");
              }
            });
  }

  private void fail(HandoverRequest request, HandoverFailure failure, Response response) {
    patroni.failedHandovers().add(request, failure);
    response.send(/* isDone= */ false, failure.body(request.isSwitchover()));
  }

  private List<String> candidates(String leader, String candidate) {
    ClusterState cluster = dcs.known();
    return cluster.memberNames().stream()
        .filter(
            name ->
                candidate.isEmpty()
                    ? !name.equals(leader)
                        && (!patroni.config().isSynchronous() || cluster.isInSync(name))
                    : name.equals(candidate))
        .toList();
  }

  private String refusal(
      boolean isSwitchover, String leader, String candidate, List<String> members) {
    boolean isSynchronous = patroni.config().isSynchronous();
    if (isSwitchover && leader.isEmpty()) {
      return "This cluster has no leader";
    }
    if (candidate.isEmpty() && patroni.config().isPaused()) {
      return "Switchover is possible only to a specific candidate in a paused state";
    }
    if (!candidate.isEmpty() && candidate.equals(leader)) {
      return (isSwitchover ? "Switchover" : "Failover") + " target and source are the same.";
    }
    if (isSwitchover && isSynchronous && !candidate.isEmpty() && !dcs.known().isInSync(candidate)) {
      return "candidate name does not match with sync_standby";
    }
    if (members.isEmpty() && candidate.isEmpty()) {
      return "switchover is not possible: "
          + (isSynchronous
              ? "can not find sync_standby"
              : "cluster does not have members except leader");
    }
    return members.isEmpty() ? "candidate does not exists" : "";
  }

  private void request(Pending pending) {
    ObjectNode json = JsonText.mapper().createObjectNode();
    if (pending.request().isSwitchover()) {
      json.put("leader", pending.formerLeader());
    }
    if (!pending.request().candidate().isEmpty()) {
      json.put("member", pending.request().candidate());
    }
    long seconds = 2 * Math.max(10, patroni.config().loopWaitNanos() / SimTime.SECOND);
    dcs.replace(
        ClusterState.FAILOVER,
        json.toString(),
        isDone -> {
          if (isDone) {
            patroni.wakeUp();
            poll(pending, program.nowNanos() + seconds * SimTime.SECOND);
          } else {
            fail(pending.request(), HandoverFailure.NOT_WRITTEN, pending.response());
          }
        });
  }

  private void poll(Pending pending, long deadlineNanos) {
    String verb = pending.request().isSwitchover() ? "switched over" : "failed over";
    Consumer<ClusterState> check =
        cluster -> {
          String leader = cluster.leader().orElse(pending.formerLeader());
          String candidate = pending.request().candidate();
          if (!leader.equals(pending.formerLeader())) {
            String instead =
                candidate.isEmpty() || candidate.equals(leader)
                    ? ""
                    : " instead of \"" + candidate + "\"";
            pending
                .response()
                .send(true, "Successfully " + verb + " to \"" + leader + "\"" + instead);
          } else if (cluster.handover().isEmpty()) {
            fail(pending.request(), HandoverFailure.ABANDONED, pending.response());
          } else if (program.nowNanos() >= deadlineNanos) {
            fail(pending.request(), HandoverFailure.TIMED_OUT, pending.response());
          } else {
            poll(pending, deadlineNanos);
          }
        };
    program.after(
        SimTime.SECOND, () -> dcs.read(cluster -> check.accept(cluster.orElse(dcs.known()))));
  }

  /** {@code POST /restart}. A primary stays the primary. */
  public void restart(Response response) {
    if (isBusy(response)) {
      return;
    }
    if (server.data().isEmpty()) {
      response.send(/* isDone= */ false, "restart failed");
      return;
    }
    server.run(
        "restart",
        done ->
            server.leaveSyncSet(
                dcs,
                () ->
                    server.stop(
                        () ->
                            server.start(
                                () -> {
                                  boolean isRunning = server.running().isPresent();
                                  response.send(
                                      isRunning,
                                      isRunning ? "restarted successfully" : "restart failed");
                                  done.run();
                                }))));
  }

  /** {@code POST /reinitialize}. It responds when the copy starts. */
  public void reinitialize(Response response) {
    reinitialize(response, program.nowNanos() + FORCE_WAIT_NANOS);
  }

  private void reinitialize(Response response, long deadlineNanos) {
    withCluster(
        response,
        () -> {
          Optional<NodeId> leader = patroni.leaderToFollow();
          if (dcs.hasLock()) {
            response.send(/* isDone= */ false, "I am the leader, can not reinitialize");
          } else if (leader.isEmpty()) {
            response.send(/* isDone= */ false, "Cluster has no leader, can not reinitialize");
          } else if (server.action().isPresent() && program.nowNanos() < deadlineNanos) {
            program.after(SimTime.SECOND / 4, () -> reinitialize(response, deadlineNanos));
          } else if (!isBusy(response)) {
            server.run("reinitialize", done -> server.reinitialize(leader.get(), done));
            response.send(/* isDone= */ true, "reinitialize started");
          }
        });
  }

  private boolean isBusy(Response response) {
    server.action().ifPresent(action -> response.send(false, action + " already in progress"));
    return server.action().isPresent();
  }

  private void withCluster(Response response, Runnable next) {
    program.run(() -> dcs.load(next, () -> response.send(/* isDone= */ false, DCS_UNAVAILABLE)));
  }
}
