package dev.skew.system.etcd;

import dev.skew.kernel.TraceEvent;
import dev.skew.rehearse.scene.Internals;
import dev.skew.rehearse.scene.Mechanism;
import dev.skew.system.etcd.server.EtcdEntries;
import dev.skew.system.etcd.server.EtcdLogged;
import dev.skew.system.etcd.server.EtcdServer;
import dev.skew.world.network.WireMessage;
import dev.skew.world.node.NodeActor.Deliver;
import dev.skew.world.node.NodeProcess;
import dev.skew.world.raft.RaftLog;
import dev.skew.world.raft.RaftNotice;
import dev.skew.world.raft.RaftState;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The timers, votes and logs of etcd's members. */
final class RaftMechanism implements Mechanism {

  private static final int MAX_TERMS = 10;

  @Override
  public String writeRule() {
    return "A write commits once a majority of the voters have it in their logs.";
  }

  @Override
  public boolean canRead(NodeProcess process) {
    return process instanceof EtcdServer;
  }

  @Override
  public Internals inspect(NodeProcess process, String key, long nowNanos) {
    EtcdServer server = (EtcdServer) process;
    RaftState state = server.state();
    Optional<LoggedKey> shown =
        key.isEmpty() ? Optional.empty() : Optional.of(LoggedKey.of(server, key));
    return new Internals.Voter(
        timer(state, server.counters().tickNanos()),
        Optional.ofNullable(state.vote()),
        state.grantedVotes(),
        terms(state.log()),
        state.lastIndex(),
        shown.map(LoggedKey::copy),
        shown.map(LoggedKey::writes).orElse(List.of()));
  }

  @Override
  public Narration beforeInput(
      NodeId node, NodeProcess process, @Nullable Deliver message, long nowNanos) {
    EtcdServer server = (EtcdServer) process;
    RaftState before = server.state();
    return events -> {
      ElectionSentences election = new ElectionSentences(before, server.state(), notices(events));
      LogSentences log = new LogSentences(before, server.state());
      if (message == null) {
        return election
            .ofTimer()
            .flatMap(each -> Explanation.of(Topic.LEADERSHIP, each))
            .or(log::ofOwnChange);
      }
      WireMessage content = EtcdEntries.unwrap(message.message());
      return election
          .ofMessage(message.from(), content)
          .flatMap(each -> Explanation.of(Topic.LEADERSHIP, each + log.truncation()))
          .or(() -> log.ofMessage(message.from(), content));
    };
  }

  private static List<RaftNotice> notices(List<TraceEvent> events) {
    return events.stream()
        .filter(EtcdLogged.class::isInstance)
        .map(each -> ((EtcdLogged) each).notice())
        .toList();
  }

  private static Optional<Internals.ElectionTimer> timer(RaftState state, long tickNanos) {
    if (state.isLeader() || !state.configuration().voters().contains(state.self())) {
      return Optional.empty();
    }
    int remaining = Math.max(0, state.electionTimeout() - state.electionElapsed());
    return Optional.of(
        new Internals.ElectionTimer(remaining * tickNanos, state.electionTimeout() * tickNanos));
  }

  private static List<Internals.TermRange> terms(RaftLog log) {
    List<Internals.TermRange> terms = new ArrayList<>();
    long last = log.lastIndex();
    while (last >= log.firstIndex() && terms.size() < MAX_TERMS) {
      long first = firstOfTerm(log, last);
      terms.add(0, new Internals.TermRange(log.termAt(last), first, last));
      last = first - 1;
    }
    return terms;
  }

  /** Bisects, because terms never decrease along a log. */
  private static long firstOfTerm(RaftLog log, long index) {
    long low = log.firstIndex();
    long high = index;
    while (low < high) {
      long middle = (low + high) / 2;
      if (log.termAt(middle) == log.termAt(index)) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low;
  }
}
