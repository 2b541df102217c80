package dev.skew.serve.job;

import java.util.UUID;
import java.util.stream.StreamSupport;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.typed.Cluster;
import org.jspecify.annotations.Nullable;

/** Identifies the server processes that run jobs. A restarted server is a new owner. */
public final class JobOwners {

  private final @Nullable Cluster cluster;
  private final String self;

  JobOwners(ActorSystem<?> system) {
    cluster = system.address().hasGlobalScope() ? Cluster.get(system) : null;
    self = cluster == null ? UUID.randomUUID().toString() : id(cluster.selfMember());
  }

  public String self() {
    return self;
  }

  boolean isInCluster() {
    return cluster != null;
  }

  /** The number of servers, including this one. */
  int count() {
    return cluster == null ? 1 : Math.max(1, cluster.state().members().size());
  }

  /** False while this server has not joined its cluster and so cannot know. */
  public boolean hasStopped(String owner) {
    if (cluster == null) {
      return !owner.equals(self);
    }
    return cluster.selfMember().status().equals(MemberStatus.up())
        && StreamSupport.stream(cluster.state().getMembers().spliterator(), false)
            .noneMatch(member -> id(member).equals(owner));
  }

  private static String id(Member member) {
    return Long.toHexString(member.uniqueAddress().longUid());
  }
}
