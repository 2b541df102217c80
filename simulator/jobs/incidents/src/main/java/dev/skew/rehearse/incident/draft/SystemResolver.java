package dev.skew.rehearse.incident.draft;

import dev.skew.rehearse.incident.draft.SystemTerms.Setting;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Decides which data store a clause is about. There is no default. */
final class SystemResolver {

  private static final Set<String> MACHINES =
      Words.of(
          """
          node nodes host hosts server servers machine machines instance instances member members
          vm vms box pod pods leader primary standby master masters replica replicas cluster
          """);

  /** Words before a machine that do not say what it runs, unlike "web" in "the web server". */
  private static final Set<String> NEUTRAL =
      Words.of(
          """
          the a an one our its their this that these all both each every another other same first
          second third last old new former original current single whole entire read write sync
          async synchronous broken faulty bad dead unhealthy stuck hung unresponsive on of in to
          from for at by between secondary follower full normal NUMBER
          """);

  private static final Set<String> SERVICE = Set.of("service");

  private static final Set<String> PLATFORM =
      Words.of(
          "pod pods container containers worker workers kubernetes kubelet eks gke aks ingress");

  /** Words that mean the database in a rule about one. */
  private static final Set<String> DATABASE_WORDS =
      Words.of("replica replicas slave replication wal sql transaction transactions queryplan");

  /** "The primary region" and "the primary node pool" are no databases. */
  private static final Set<String> NOT_A_DATABASE =
      Words.of(
          """
          node nodes region site zone cluster dc datacenter data link switch router network dns
          load ingress proxy cause oncall on
          """);

  private final DraftInventory inventory;

  /** The role that "the database" means; empty if the document names none. */
  private final String database;

  /** The group of the latest fault; empty before the first. */
  private String affected = "";

  SystemResolver(DraftInventory inventory) {
    this.inventory = inventory;
    this.database = SystemTerms.databaseAmong(inventory.sizes().keySet());
  }

  String database() {
    return database;
  }

  void setAffected(String group) {
    affected = group;
  }

  /**
   * The group of a clause without hosts. If the clause names none, it is that of the hosts in its
   * row, the subject of the document, or that of the latest fault.
   */
  Optional<String> of(Mention mention, List<String> nearHosts) {
    Clause clause = mention.clause();
    boolean namesService =
        clause.has(RowToken.SERVICE)
            || clause.positions().anyMatch(index -> isOther(SERVICE, mention, index));
    return named(mention.rule(), clause)
        .or(() -> nearHosts.stream().findFirst().map(inventory::groupOfHost))
        .or(() -> namesService ? Optional.empty() : Optional.of(implied(mention.rule())))
        .filter(group -> !isForeign(mention) && inventory.sizes().containsKey(group));
  }

  /** The empty string for a database of an unknown product. */
  private Optional<String> named(PhraseRule rule, Clause clause) {
    String own = rule.role().orElse("");
    List<String> systems = clause.systems();
    if (SystemTerms.of(own).words(Setting.OWN_WORDS).stream().anyMatch(clause::has)) {
      return Optional.of(own).filter(systems::contains);
    }
    boolean isDatabase =
        !systems.isEmpty()
            || namesPrimary(clause)
            || (SystemTerms.of(own).has(Setting.PRIMARY) && clause.hasAny(DATABASE_WORDS));
    return systems.stream()
        .filter(SystemTerms::isRole)
        .findFirst()
        .or(() -> Optional.of(database).filter(any -> isDatabase));
  }

  private static boolean namesPrimary(Clause clause) {
    int index = Math.max(clause.indexOf("primary"), clause.indexOf("standby"));
    return index >= 0 && !NOT_A_DATABASE.contains(clause.word(index + 1));
  }

  /** A fault that any machine can have does not follow from an earlier fault of a data store. */
  private String implied(PhraseRule rule) {
    boolean isGeneric = rule.isFault() && rule.role().isEmpty();
    return SystemTerms.isRole(affected) && !isGeneric ? affected : inventory.subject();
  }

  /** Whether a clause is about something other than the servers of a data store. */
  private static boolean isForeign(Mention mention) {
    Clause clause = mention.clause();
    return (clause.hasAny(PLATFORM) && clause.systems().isEmpty())
        || clause
            .positions()
            .anyMatch(i -> isOther(MACHINES, mention, i) || isNeighbor(mention, i));
  }

  /** "The upload service recovered" does not end the incident of a data store. */
  static boolean matchesService(Mention mention) {
    return mention.matched().stream().anyMatch(index -> isOther(SERVICE, mention, index));
  }

  /** As in "the web server", "the cache primary" and "the upload service". */
  private static boolean isOther(Set<String> nouns, Mention mention, int index) {
    String before = mention.clause().word(index - 1);
    return index > 0
        && nouns.contains(mention.clause().word(index))
        && !mention.matched().get(index - 1)
        && !NEUTRAL.contains(before)
        && !MACHINES.contains(before)
        && !before.matches(".*(ed|ing)")
        && HostNames.systemOf(before).isEmpty();
  }

  /** As in "the database proxy", or in a client that "loses connectivity to the database". */
  private static boolean isNeighbor(Mention mention, int index) {
    Clause clause = mention.clause();
    int preposition = index - (clause.word(index - 1).equals("the") ? 2 : 1);
    return HostNames.systemOf(clause.word(index)).isPresent()
        && ((HostNames.isCompanion(clause.word(index + 1)) && mention.matched().get(index))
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
