package dev.skew.rehearse.incident.draft;

import dev.skew.rehearse.incident.draft.PhraseRule.Scope;
import dev.skew.rehearse.incident.draft.SystemTerms.Setting;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds the simulated nodes that a clause refers to, and follows the primary through failovers. */
final class TargetResolver {

  private static final Set<String> PRIMARY = Words.of("primary master leader database db cluster");
  private static final Set<String> REPLICA = Words.of("replica standby secondary slave");
  private static final Set<String> ALL = Words.of("all every each rolling fleet");
  private static final Set<String> FORMER = Words.of("old former original");
  private static final Set<String> PLURAL =
      Words.of("nodes members hosts servers machines instances replicas followers");
  private static final Set<String> LINK_WORDS = Words.of("from to reach and");

  private final DraftInventory inventory;
  private final SystemResolver systems;

  /** The role whose primary it follows. */
  private final String replicated;

  private String primary;
  private String formerPrimary;
  private boolean hasFault;

  TargetResolver(DraftInventory inventory) {
    this.inventory = inventory;
    this.systems = new SystemResolver(inventory);
    this.replicated = systems.database();
    this.primary = replicated + "-0";
    this.formerPrimary = primary;
  }

  String primary() {
    return primary;
  }

  String formerPrimary() {
    return formerPrimary;
  }

  void promote(String node) {
    formerPrimary = primary;
    primary = node;
  }

  /** Records the group of a fault. */
  void setAffected(String group) {
    hasFault = true;
    systems.setAffected(group);
  }

  String whyNone(Clause clause) {
    return systems.whyNone(clause);
  }

  /**
   * Empty unless the clause is about a system of the inventory that fits the rule. A change of the
   * clients matters only after a fault.
   */
  Optional<ClauseTarget> of(Mention mention, ParsedRow parsed) {
    Clause clause = mention.clause();
    PhraseRule rule = mention.rule();
    List<String> hosts = parsed.hostsNear(clause);
    Optional<ClauseTarget> target =
        clause.has(RowToken.HOST)
            ? named(hosts, clause, rule)
            : systems.of(mention, hosts).flatMap(group -> within(group, mention, hosts));
    return target
        .filter(found -> !isAboutReplica(clause, rule, found.group()) || !replicas().isEmpty())
        .filter(found -> rule.role().map(found.group()::equals).orElse(true))
        .filter(found -> hasFault || !rule.isAboutClients())
        .filter(found -> rule.with().isEmpty() || inventory.sizes().containsKey(rule.with()));
  }

  private boolean isAboutReplica(Clause clause, PhraseRule rule, String group) {
    return group.equals(replicated)
        && (rule.scope() == Scope.REPLICA || clause.hasAny(REPLICA) || clause.has("replicas"));
  }

  /** For a clause without hosts, given those elsewhere in its row. */
  private Optional<ClauseTarget> within(String group, Mention mention, List<String> nearHosts) {
    List<String> hosts =
        nearHosts.stream().filter(host -> inventory.groupOfHost(host).equals(group)).toList();
    Optional<ClauseTarget> nearby =
        hosts.isEmpty()
            ? Optional.of(assumed(mention.rule(), group))
            : named(hosts, mention.clause(), mention.rule());
    return described(mention.clause(), mention.rule(), group).or(() -> nearby);
  }

  private Optional<ClauseTarget> named(List<String> hosts, Clause clause, PhraseRule rule) {
    if (hosts.stream().map(inventory::groupOfHost).anyMatch(String::isEmpty)) {
      return Optional.empty();
    }
    List<String> nodes = hosts.stream().map(inventory.hosts()::get).distinct().toList();
    String group = DraftInventory.groupOf(nodes.get(0));
    int split = rule.template().contains("{peers}") ? peersFrom(clause) : -1;
    if (split > 0 && split < nodes.size()) {
      List<String> peers = nodes.subList(split, nodes.size());
      return Optional.of(new ClauseTarget(group, nodes.subList(0, split), peers, true));
    }
    if (rule.template().contains("{successor}")) {
      nodes = nodes.subList(nodes.size() - 1, nodes.size());
      int from = Math.max(clause.indexOf("from"), clause.indexOf("off"));
      boolean isPredecessor =
          hosts.size() == 1
              && from >= 0
              && clause.indexOf(RowToken.HOST) > from
              && !clause.has("to");
      if (isPredecessor || nodes.contains(primary)) {
        return Optional.of(assumed(rule, DraftInventory.groupOf(nodes.get(0))));
      }
    } else if (rule.scope() == Scope.REPLICA) {
      nodes = nodes.stream().filter(node -> !node.equals(primary)).toList();
    }
    return nodes.isEmpty()
        ? Optional.empty()
        : Optional.of(ClauseTarget.stated(DraftInventory.groupOf(nodes.get(0)), nodes));
  }

  /** The number of hosts before the far end of a link, as in "between A and B" or "A from B". */
  private static int peersFrom(Clause clause) {
    int hosts = 0;
    for (RowToken token : clause.tokens()) {
      if (hosts > 0
          && LINK_WORDS.contains(token.text())
          && (!token.is("and") || clause.has("between"))) {
        return hosts;
      }
      hosts += token.is(RowToken.HOST) ? 1 : 0;
    }
    return -1;
  }

  /** Nodes that are described by their role or number. */
  private Optional<ClauseTarget> described(Clause clause, PhraseRule rule, String group) {
    boolean isReplica = isAboutReplica(clause, rule, group);
    List<String> candidates = isReplica ? replicas() : inventory.nodes(group);
    int count = count(clause, candidates.size());
    if (rule.template().contains("{successor}")) {
      return Optional.empty();
    }
    if (count > 0) {
      return Optional.of(
          ClauseTarget.stated(
              group, candidates.subList(candidates.size() - count, candidates.size())));
    }
    if (SystemTerms.of(group).has(Setting.SELECTORS)) {
      return SystemTerms.of(group).words(Setting.SELECTORS).stream()
          .filter(clause::has)
          .findFirst()
          .map(word -> ClauseTarget.stated(group, List.of(word)));
    }
    if (group.equals(replicated)
        && clause.hasAny(PRIMARY)
        && (!isReplica || clause.hasAny(FORMER))) {
      return Optional.of(
          ClauseTarget.stated(group, List.of(clause.hasAny(FORMER) ? formerPrimary : primary)));
    }
    if (group.equals(replicated) && clause.hasAny(REPLICA)) {
      return candidates.stream()
          .findFirst()
          .map(node -> new ClauseTarget(group, List.of(node), List.of(), false));
    }
    return Optional.empty();
  }

  /** As in "all nodes" or "2 of the 5 members"; 0 if it gives no number. */
  private static int count(Clause clause, int size) {
    if (clause.hasAny(ALL) && (clause.hasAny(PLURAL) || !clause.has("all"))) {
      return size;
    }
    for (int i = 0; i < clause.tokens().size(); i++) {
      String value = clause.tokens().get(i).value();
      if (value.matches("[1-9]") && clause.slice(i, i + 6).hasAny(PLURAL)) {
        return Math.min(size, Integer.parseInt(value));
      }
    }
    return clause.has("replicas") ? size : 0;
  }

  private List<String> replicas() {
    return inventory.nodes(replicated).stream().filter(node -> !node.equals(primary)).toList();
  }

  private ClauseTarget assumed(PhraseRule rule, String group) {
    List<String> nodes = inventory.nodes(group);
    String node = nodes.get(nodes.size() - 1);
    if (group.equals(replicated)) {
      node =
          rule.scope() == Scope.REPLICA ? replicas().stream().findFirst().orElse(primary) : primary;
    } else if (SystemTerms.of(group).has(Setting.PRIMARY) && rule.scope() != Scope.REPLICA) {
      node = nodes.get(0);
    }
    return new ClauseTarget(group, List.of(node), List.of(), false);
  }
}
