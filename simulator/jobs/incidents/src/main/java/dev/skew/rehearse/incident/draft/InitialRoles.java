package dev.skew.rehearse.incident.draft;

import dev.skew.rehearse.incident.draft.PhraseRule.Scope;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the hosts that were the primary, the replicas and the leader before an incident. These
 * roles change during the incident, so the clauses must be given in the order of the timeline.
 */
final class InitialRoles {

  private final Set<String> replicas = new HashSet<>(); // never iterated
  private Optional<String> primary = Optional.empty();
  private Optional<String> leader = Optional.empty();
  private boolean isAfterFailover;
  private boolean isAfterFault;

  /** Notes the rule that a clause matches. Call it before adding the hosts of that clause. */
  void startClause(PhraseRule rule) {
    isAfterFailover |= isPromotion(rule);
  }

  /** Notes that a row had a fault, after which another host may have become the leader. */
  void endRowWithFault() {
    isAfterFault = true;
  }

  /**
   * Notes what a clause calls a host. The first primary and the first leader are kept.
   *
   * @param rule the rule that the clause matches, if any
   */
  void add(HostInClause host, Optional<PhraseRule> rule) {
    if (primary.isEmpty() && startedAsPrimary(host, rule)) {
      primary = Optional.of(host.name());
    } else if (startedAsReplica(host, rule)) {
      replicas.add(host.name());
    }
    if (leader.isEmpty() && !isAfterFault && host.isCalledLeader()) {
      leader = Optional.of(host.name());
    }
  }

  private boolean startedAsPrimary(HostInClause host, Optional<PhraseRule> rule) {
    return !isAfterFailover
        && !actsOnReplica(rule)
        && host.isCalledPrimary()
        && host.system().isPresent();
  }

  private boolean startedAsReplica(HostInClause host, Optional<PhraseRule> rule) {
    boolean isReplicaNow = host.isCalledReplica() || (actsOnReplica(rule) && !host.isSource());
    boolean mayBeFormerPrimary =
        isAfterFailover && rule.filter(InitialRoles::isPromotion).isEmpty();
    return isReplicaNow && !mayBeFormerPrimary;
  }

  private static boolean actsOnReplica(Optional<PhraseRule> rule) {
    return rule.filter(each -> each.scope() == Scope.REPLICA).isPresent();
  }

  private static boolean isPromotion(PhraseRule rule) {
    return rule.topic().equals("promote");
  }

  Optional<String> primary() {
    return primary;
  }

  Optional<String> leader() {
    return leader;
  }

  boolean isReplica(String host) {
    return replicas.contains(host);
  }
}
