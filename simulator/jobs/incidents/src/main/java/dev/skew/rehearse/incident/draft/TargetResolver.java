package dev.skew.rehearse.incident.draft;

import dev.skew.rehearse.incident.draft.PhraseRule.Scope;
import dev.skew.rehearse.incident.draft.SystemTerms.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds the data store and the nodes that a clause refers to, and follows the primary through
 * failovers. There is no default data store.
 */
final class TargetResolver {

  /** The primary of an inventory without a database. No node has this name. */
  private static final String NO_PRIMARY = "-0";

  private final DraftInventory inventory;

  /** The role that "the database" means, and whose primary it follows; empty if there is none. */
  private final Optional<String> database;

  private String primary;
  private String formerPrimary;
  private boolean hasFault;

  /** The group of the latest fault; empty before the first, or if that fault names none. */
  private Optional<String> affected = Optional.empty();

  TargetResolver(DraftInventory inventory) {
    this.inventory = inventory;
    this.database = SystemTerms.databaseAmong(inventory.sizes().keySet());
    this.primary = database.map(role -> role + "-0").orElse(NO_PRIMARY);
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

  /** Records a fault, with its group if it names one. */
  void setAffected(Optional<String> group) {
    hasFault = true;
    affected = group;
  }

  /**
   * Returns empty unless the clause is about a system of the inventory that fits the rule. A change
   * of the clients matters only after a fault.
   */
  Optional<ClauseTarget> of(Mention mention, ParsedRow parsed) {
    Clause clause = mention.clause();
    PhraseRule rule = mention.rule();
    List<String> hosts = new ArrayList<>(parsed.hostsNear(clause));
    if (rule.isFault() && !clause.winners().containsAll(hosts)) {
      hosts.removeAll(clause.winners());
    }
    Optional<ClauseTarget> target =
        clause.has(RowToken.HOST)
            ? named(hosts, clause, rule)
            : groupOf(mention, hosts)
                .filter(group -> !isForeign(mention) && inventory.sizes().containsKey(group))
                .flatMap(group -> within(group, mention, hosts));
    return target
        .filter(found -> !isAboutReplica(clause, rule, found.group()) || !replicas().isEmpty())
        .filter(found -> rule.role().map(found.group()::equals).orElse(true))
        .filter(found -> hasFault || !rule.isAboutClients())
        .filter(found -> rule.with().isEmpty() || inventory.sizes().containsKey(rule.with()));
  }

  private boolean isDatabase(String group) {
    return database.equals(Optional.of(group));
  }

  private boolean isAboutReplica(Clause clause, PhraseRule rule, String group) {
    return isDatabase(group)
        && (rule.scope() == Scope.REPLICA || clause.says("replica") || clause.has("replicas"));
  }

  /** Resolves a clause without hosts, given the hosts elsewhere in its row. */
  private Optional<ClauseTarget> within(String group, Mention mention, List<String> nearHosts) {
    List<String> hosts =
        nearHosts.stream()
            .filter(host -> inventory.groupOfHost(host).equals(Optional.of(group)))
            .toList();
    Optional<ClauseTarget> nearby =
        hosts.isEmpty()
            ? Optional.of(assumed(mention.rule(), group))
            : named(hosts, mention.clause(), mention.rule());
    return described(mention.clause(), mention.rule(), group).or(() -> nearby);
  }

  private Optional<ClauseTarget> named(List<String> hosts, Clause clause, PhraseRule rule) {
    if (hosts.stream().map(inventory::groupOfHost).anyMatch(Optional::isEmpty)) {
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
          && Words.is("link-word", token.text())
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
    if (isDatabase(group) && clause.says("primary") && (!isReplica || clause.says("former"))) {
      return Optional.of(
          ClauseTarget.stated(group, List.of(clause.says("former") ? formerPrimary : primary)));
    }
    if (isDatabase(group) && clause.says("replica")) {
      return candidates.stream()
          .findFirst()
          .map(node -> ClauseTarget.assumed(group, List.of(node)));
    }
    return Optional.empty();
  }

  /**
   * The number of nodes that a clause names, as in "all nodes" or "2 of the 5 members"; 0 if it
   * gives no number.
   */
  private static int count(Clause clause, int size) {
    if (clause.says("all") && (clause.says("plural") || !clause.has("all"))) {
      return size;
    }
    for (int i = 0; i < clause.tokens().size(); i++) {
      String value = clause.tokens().get(i).value();
      if (value.matches("[1-9]") && clause.slice(i, i + 6).says("plural")) {
        return Math.min(size, Integer.parseInt(value));
      }
    }
    return clause.has("replicas") ? size : 0;
  }

  private List<String> replicas() {
    return database.map(inventory::nodes).orElse(List.of()).stream()
        .filter(node -> !node.equals(primary))
        .toList();
  }

  private ClauseTarget assumed(PhraseRule rule, String group) {
    List<String> nodes = inventory.nodes(group);
    String node = nodes.get(nodes.size() - 1);
    if (isDatabase(group)) {
      node =
          rule.scope() == Scope.REPLICA ? replicas().stream().findFirst().orElse(primary) : primary;
    } else if (SystemTerms.of(group).has(Setting.PRIMARY) && rule.scope() != Scope.REPLICA) {
      node = nodes.get(0);
    }
    return ClauseTarget.assumed(group, List.of(node));
  }

  /**
   * The group of a clause without hosts; empty if unknown, as for a database whose product the
   * document does not name.
   */
  private Optional<String> groupOf(Mention mention, List<String> nearHosts) {
    Clause clause = mention.clause();
    List<String> systems = clause.systems();
    Optional<SystemTerms> ruleSystem = mention.rule().role().map(SystemTerms::of);
    boolean usesOwnWords =
        ruleSystem.stream()
            .flatMap(system -> system.words(Setting.OWN_WORDS).stream())
            .anyMatch(clause::has);
    if (usesOwnWords) {
      return mention
          .rule()
          .role()
          .filter(systems::contains)
          .or(() -> groupFromContext(mention, nearHosts));
    }
    boolean isDatabaseRule = ruleSystem.filter(system -> system.has(Setting.PRIMARY)).isPresent();
    boolean namesStore =
        !systems.isEmpty()
            || namesPrimary(clause)
            || (isDatabaseRule && clause.says("database-word"));
    return namesStore
        ? systems.stream().filter(SystemTerms::isRole).findFirst().or(() -> database)
        : groupFromContext(mention, nearHosts);
  }

  /**
   * The group for a clause that names no data store: that of the hosts in its row, that of the
   * latest fault, or the subject of the document.
   */
  private Optional<String> groupFromContext(Mention mention, List<String> nearHosts) {
    if (!nearHosts.isEmpty()) {
      return inventory.groupOfHost(nearHosts.get(0));
    }
    Clause clause = mention.clause();
    boolean namesService =
        clause.has(RowToken.SERVICE)
            || clause.positions().anyMatch(index -> isOther("service", mention, index));
    return namesService ? Optional.empty() : impliedGroup(mention.rule());
  }

  private static boolean namesPrimary(Clause clause) {
    int index = Math.max(clause.indexOf("primary"), clause.indexOf("standby"));
    return index >= 0 && !clause.says("not-a-database", index + 1);
  }

  /** A fault that any machine can have does not follow from an earlier fault of a data store. */
  private Optional<String> impliedGroup(PhraseRule rule) {
    boolean isGeneric = rule.isFault() && rule.role().isEmpty();
    return affected
        .filter(group -> SystemTerms.isRole(group) && !isGeneric)
        .or(() -> Optional.of(inventory.subject()).filter(subject -> !subject.isEmpty()));
  }

  /** Whether a clause is about something other than the servers of a data store. */
  private static boolean isForeign(Mention mention) {
    Clause clause = mention.clause();
    return (clause.says("platform") && clause.systems().isEmpty())
        || clause
            .positions()
            .anyMatch(i -> isOther("machine", mention, i) || isNeighbor(mention, i));
  }

  /** "The upload service recovered" does not end the incident of a data store. */
  static boolean matchesService(Mention mention) {
    return mention.matched().stream().anyMatch(index -> isOther("service", mention, index));
  }

  /**
   * Whether a noun means something else, as in "the web server", "the cache primary" and "the
   * upload service".
   */
  private static boolean isOther(String noun, Mention mention, int index) {
    String before = mention.clause().word(index - 1);
    return index > 0
        && mention.clause().says(noun, index)
        && !mention.matched().get(index - 1)
        && !mention.clause().says("neutral", index - 1)
        && !mention.clause().says("machine", index - 1)
        && !before.matches(".*(ed|ing)")
        && HostNames.systemOf(before).isEmpty();
  }

  /**
   * Whether a system is named only as a neighbor, as in "the database proxy", or in a client that
   * "loses connectivity to the database".
   */
  private static boolean isNeighbor(Mention mention, int index) {
    Clause clause = mention.clause();
    int preposition = index - (clause.word(index - 1).equals("the") ? 2 : 1);
    return HostNames.systemOf(clause.word(index)).isPresent()
        && ((clause.says("companion", index + 1) && mention.matched().get(index))
            || (mention.rule().topic().equals("partition")
                && clause.word(preposition).equals("to")));
  }

  /** Why a fault gets no command. */
  String whyNone(Clause clause) {
    Optional<String> unknown =
        clause.values(RowToken.HOST).stream()
            .filter(host -> inventory.groupOfHost(host).isEmpty())
            .findFirst();
    boolean isDatabase =
        namesPrimary(clause)
            || clause.systems().contains(SystemTerms.DATABASE)
            || clause.has("replication")
            || unknown.flatMap(HostNames::groupOf).equals(Optional.of(SystemTerms.DATABASE));
    if (isDatabase && database.isEmpty()) {
      return "the document does not name the database product";
    }
    return unknown
        .map(host -> host + " is not a known node of a simulated system")
        .orElse("not a fault of a named data store");
  }
}
