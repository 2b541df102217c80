package dev.skew.system.etcd;

import dev.skew.kernel.Trace;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.simulation.Report.Level;
import dev.skew.rehearse.simulation.TimelineSink;
import dev.skew.system.etcd.server.EtcdLogged;
import dev.skew.system.etcd.server.EtcdServer;
import dev.skew.system.etcd.server.ServerEvent;
import dev.skew.system.etcd.server.VoteEvent;
import dev.skew.world.raft.BallotBook.DoubleVote;
import dev.skew.world.raft.RaftNotice;
import dev.skew.world.raft.Role;
import dev.skew.world.topology.NodeId;
import java.util.HashSet;
import java.util.Set;

/** Adds elections and double votes to the timeline, omitting repeated accusations. */
final class EtcdTimeline {

  private final TimelineSink timeline;
  private final Model model;
  private final Set<String> reported = new HashSet<>();
  private long campaigns;

  EtcdTimeline(TimelineSink timeline, Model model) {
    this.timeline = timeline;
    this.model = model;
  }

  void listenTo(Trace trace) {
    trace.on(
        EtcdLogged.class, (atNanos, logged) -> onRaft(atNanos, logged.node(), logged.notice()));
    trace.on(VoteEvent.class, this::onVote);
    trace.on(ServerEvent.class, this::onServerEvent);
  }

  private void onServerEvent(long atNanos, ServerEvent event) {
    if (event.type() == ServerEvent.Kind.QUOTA_EXCEEDED) {
      addOnce(
          atNanos,
          "quota " + event.node(),
          Level.NOTE,
          event.node() + " exceeded its quota and raised NOSPACE");
    } else if (event.type() == ServerEvent.Kind.REMOVED) {
      timeline.add(atNanos, Level.NOTE, event.node() + " exited: " + EtcdServer.REMOVED);
    } else if (event.type() == ServerEvent.Kind.ALARM_DISARMED) {
      reported.remove("quota " + event.node());
    }
  }

  private void onRaft(long atNanos, NodeId node, RaftNotice notice) {
    if (ConsensusMeters.isCampaign(notice, model)) {
      campaigns++;
    } else if (notice instanceof RaftNotice.RoleChanged changed) {
      if (changed.to() == Role.LEADER) {
        String after = campaigns > 1 ? " after " + campaigns + " campaigns" : "";
        timeline.add(
            atNanos, Level.NOTE, node + " became leader in term " + changed.term() + after);
        campaigns = 0;
      } else if (changed.from() == Role.LEADER) {
        timeline.add(atNanos, Level.NOTE, node + " lost leadership");
      }
    } else if (notice instanceof RaftNotice.QuorumLost lost) {
      timeline.add(atNanos, Level.NOTE, node + " lost quorum in term " + lost.term());
    }
  }

  private void onVote(long atNanos, VoteEvent event) {
    if (event instanceof VoteEvent.VotedTwice lie) {
      timeline.add(
          atNanos,
          Level.FAULT,
          "%s voted for %s in term %d after already voting for %s"
              .formatted(lie.node(), lie.peer(), lie.term(), lie.voted()));
    } else if (event instanceof VoteEvent.Accused accused) {
      DoubleVote proof = accused.proof();
      addOnce(
          atNanos,
          accused.node() + " accuses " + proof.voter(),
          Level.NOTE,
          "%s accused %s of voting twice in term %d, for %s and %s"
              .formatted(
                  accused.node(), proof.voter(), proof.term(), proof.candidate(), proof.other()));
    } else if (event instanceof VoteEvent.Expelled expelled) {
      String text = expelled.peer() + " removed from the cluster for voting twice";
      addOnce(atNanos, text, Level.HEAL, text);
    }
  }

  private void addOnce(long atNanos, String key, Level level, String text) {
    if (reported.add(key)) {
      timeline.add(atNanos, level, text);
    }
  }
}
