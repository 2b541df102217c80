package dev.skew.rehearse.incident.draft;

import dev.skew.rehearse.incident.Passage;
import dev.skew.rehearse.incident.Timeline;
import dev.skew.rehearse.incident.draft.PhraseRule.Scope;
import dev.skew.rehearse.incident.draft.SystemTerms.Setting;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Collects the systems and hosts that a document names, and assigns simulated nodes to them. */
final class InventoryBuilder {

  private static final int MAX_GROUP_SIZE = 9;
  private static final int MAX_PASSAGES = 1_000;
  private static final int MAX_HOSTS = 200;

  private final Map<String, Integer> mentions = new LinkedHashMap<>();
  private final Map<String, Integer> statedSizes = new HashMap<>();

  /** The group of each host; empty if unknown. */
  private final Map<String, String> hosts = new LinkedHashMap<>();

  private final Map<String, String> substitutes = new TreeMap<>();
  private final Set<String> replicas = new HashSet<>();

  /** The number of rows that name each system or one of its hosts. */
  private final Map<String, Integer> rowsNaming = new HashMap<>();

  /** Possible names of services. A draft has one only if a given command names its nodes. */
  private final Set<String> services = new TreeSet<>();

  private final Set<String> namedInRow = new HashSet<>();
  private final List<Clause> prose;
  private final List<String> inTitle;
  private final int rowCount;

  /** The names of systems in the document, which can call for another system or a section. */
  private final Set<String> triggers = new HashSet<>(); // never iterated

  private String primary = "";
  private String leader = "";
  private boolean hasFailover;
  private boolean hasFault;

  InventoryBuilder(Timeline timeline) {
    this.rowCount = timeline.rows().size();
    this.prose =
        timeline.prose().stream()
            .limit(MAX_PASSAGES)
            .flatMap(passage -> Clause.split(passage.text()).stream())
            .toList();
    this.inTitle =
        Stream.concat(
                timeline.prose().stream()
                    .filter(passage -> passage.section().matches("(?i)|title"))
                    .limit(1)
                    .map(Passage::text),
                Stream.of(timeline.incident().replace('-', ' ')))
            .flatMap(title -> Clause.split(title).stream())
            .flatMap(clause -> clause.systems().stream())
            .toList();
  }

  void add(ParsedRow parsed) {
    namedInRow.clear();
    List<Mention> mentioned =
        parsed.mentions().stream()
            .map(found -> found.get(0))
            .filter(each -> each.skipReason().isEmpty())
            .toList();
    for (Clause clause : parsed.clauses()) {
      Optional<PhraseRule> rule =
          mentioned.stream()
              .filter(each -> each.clause().equals(clause))
              .map(Mention::rule)
              .findFirst();
      hasFailover |= rule.filter(each -> each.topic().equals("promote")).isPresent();
      for (int i = 0; i < clause.tokens().size(); i++) {
        addToken(clause, i, rule, !parsed.mentions().isEmpty());
      }
    }
    namedInRow.forEach(group -> rowsNaming.merge(group, 1, Integer::sum));
    hasFault |= mentioned.stream().anyMatch(each -> each.rule().isFault());
  }

  private void addToken(Clause clause, int index, Optional<PhraseRule> rule, boolean isRelevant) {
    RowToken token = clause.tokens().get(index);
    Optional<String> system = HostNames.systemOf(token.text());
    if (system.isPresent()) {
      count(system.get());
      addProduct(token.text(), system.get());
    } else if (token.is(RowToken.SERVICE)
        || (clause.word(index + 1).equals("service") && token.text().matches("[a-z]+"))) {
      services.add(token.value());
    } else if (token.is(RowToken.HOST) && (isRelevant || !groupOf(clause, index).isEmpty())) {
      addHost(clause, index, rule);
    } else if (clause.says("cluster-size", index) && token.value().matches("[3-9]")) {
      String group = clause.systems().stream().findFirst().orElse("");
      statedSizes.putIfAbsent(group, Integer.valueOf(token.value()));
    }
  }

  private void addProduct(String word, String role) {
    triggers.add(word);
    if (SystemTerms.findOrDatabase(each -> each.words(Setting.STAND_INS).contains(word))
        .isPresent()) {
      substitutes.put(word, role);
    }
  }

  /**
   * The prose says which product the database is and what hosts run. Any other system in it is
   * likely a casual mention.
   */
  private void addProse() {
    Map<String, Integer> databases = new LinkedHashMap<>();
    for (Clause clause : prose) {
      for (int i = 0; i < clause.tokens().size(); i++) {
        RowToken token = clause.tokens().get(i);
        String role = HostNames.systemOf(token.text()).orElse("");
        if (SystemTerms.of(role).has(Setting.PRIMARY) || inTitle.contains(role)) {
          databases.merge(role, 1, Integer::sum);
          addProduct(token.text(), role);
        } else if (token.is(RowToken.HOST) && hosts.containsKey(token.value())) {
          addHost(clause, i, Optional.empty());
        }
      }
    }
    Stream.concat(
            inTitle.stream(),
            databases.keySet().stream().sorted(Comparator.comparing(databases::get).reversed()))
        .forEach(role -> mentions.putIfAbsent(role, 0));
  }

  private void count(String group) {
    mentions.merge(group, 1, Integer::sum);
    namedInRow.add(group);
  }

  /** The system that a host's name or label gives; empty if neither does. */
  private static String groupOf(Clause clause, int index) {
    return Stream.of(
            HostNames.groupOf(clause.tokens().get(index).value()),
            label(clause, index, -1),
            label(clause, index, 1))
        .flatMap(Optional::stream)
        .min(Comparator.comparing(SystemTerms.DATABASE::equals))
        .orElse("");
  }

  /**
   * As in "the MySQL primary kv-7" and "kv-7, an etcd member", but not "kv-7 cannot reach etcd".
   */
  private static Optional<String> label(Clause clause, int index, int step) {
    Optional<String> found = Optional.empty();
    for (int i = index + step; Math.abs(i - index) <= 2 * MAX_GROUP_SIZE; i += step) {
      String word = clause.word(i);
      Optional<String> system =
          word.matches("primary|standby|replica|replicas|replication")
              ? Optional.of(SystemTerms.DATABASE)
              : HostNames.systemOf(word);
      if (system.filter(SystemTerms::isRole).isPresent()) {
        return system;
      }
      if (system.isPresent()) {
        found = system;
      } else if (!clause.says("label", i)) {
        break;
      }
    }
    return found;
  }

  private void addHost(Clause clause, int index, Optional<PhraseRule> rule) {
    String host = clause.tokens().get(index).value();
    if (HostNames.isUnsimulated(host) || (hosts.size() >= MAX_HOSTS && !hosts.containsKey(host))) {
      return;
    }
    Clause label = clause.slice(index - 2, index + 4);
    boolean isOnlyHost = label.values(RowToken.HOST).size() == 1;
    boolean isPrimary =
        (isOnlyHost && label.says("called-primary")) || host.matches(".*(primary|master).*");
    boolean isReplica = (isOnlyHost && label.says("replica")) || host.contains("replica");
    String group = groupOf(clause, index);
    hosts.merge(
        host,
        group,
        (known, other) -> SystemTerms.isRole(known) || other.isEmpty() ? known : other);
    if (!group.isEmpty()) {
      count(group);
    }
    boolean actsOnReplica = rule.filter(each -> each.scope() == Scope.REPLICA).isPresent();
    boolean isOldPrimary =
        hasFailover && rule.filter(each -> each.topic().equals("promote")).isEmpty();
    if (isPrimary && !group.isEmpty() && primary.isEmpty() && !hasFailover && !actsOnReplica) {
      primary = host;
    } else if ((isReplica || (actsOnReplica && !clause.says("source", index))) && !isOldPrimary) {
      replicas.add(host);
    }
    if (isOnlyHost && label.has("leader") && leader.isEmpty() && !hasFault && !label.has("new")) {
      leader = host;
    }
  }

  /** The most mentioned first. */
  private List<String> rankedGroups() {
    List<String> groups = new ArrayList<>(mentions.keySet());
    groups.sort(Comparator.comparing(group -> -mentions.getOrDefault(group, 0)));
    return groups;
  }

  /** A host runs the same system as one whose name differs only in its number. */
  private void addSiblings() {
    Map<String, String> byStem = new HashMap<>();
    hosts.forEach(
        (host, group) -> {
          if (!group.isEmpty() && !HostNames.stem(host).isEmpty()) {
            byStem.putIfAbsent(HostNames.stem(host), group);
          }
        });
    hosts.replaceAll(
        (host, group) -> group.isEmpty() ? byStem.getOrDefault(HostNames.stem(host), "") : group);
  }

  /** An unnamed database is the product that the document names most, or else unknown. */
  private String nameDatabase() {
    String role = SystemTerms.databaseAmong(rankedGroups()).orElse("");
    UnaryOperator<String> named = group -> group.equals(SystemTerms.DATABASE) ? role : group;
    Map<String, Integer> unnamed = new LinkedHashMap<>(mentions);
    mentions.clear();
    unnamed.forEach((group, count) -> mentions.merge(named.apply(group), count, Integer::sum));
    mentions.remove("");
    Optional.ofNullable(statedSizes.remove(SystemTerms.DATABASE))
        .ifPresent(size -> statedSizes.putIfAbsent(role, size));
    rowsNaming.merge(role, rowsNaming.getOrDefault(SystemTerms.DATABASE, 0), Math::max);
    hosts.replaceAll((host, group) -> named.apply(group));
    substitutes.replaceAll((product, group) -> named.apply(group));
    substitutes.values().removeIf(String::isEmpty);
    return role;
  }

  /** The data store in the title, or one that several rows and a third of all rows name. */
  private String subject(String database) {
    return Stream.concat(
            inTitle.stream().map(role -> role.equals(SystemTerms.DATABASE) ? database : role),
            rankedGroups().stream()
                .filter(group -> rowsNaming.getOrDefault(group, 0) >= Math.max(2, rowCount / 3.0)))
        .filter(SystemTerms::isRole)
        .findFirst()
        .orElse("");
  }

  DraftInventory inventory() {
    addProse();
    addSiblings();
    String subject = subject(nameDatabase());
    Map<String, Integer> sizes = new LinkedHashMap<>();
    Map<String, String> nodes = new LinkedHashMap<>();
    List<String> assumptions = new ArrayList<>();
    substitutes.forEach(
        (product, role) ->
            assumptions.add("The %s nodes stand in for %s.".formatted(role, product)));
    for (String group : rankedGroups()) {
      List<String> members =
          hosts.keySet().stream().filter(host -> group.equals(hosts.get(host))).toList();
      int unlabelled = group.equals(subject) ? statedSizes.getOrDefault("", 0) : 0;
      int size = size(group, members, statedSizes.getOrDefault(group, unlabelled));
      sizes.put(group, size);
      assign(group, members, size, nodes, assumptions);
    }
    services.forEach(name -> sizes.putIfAbsent(name, DraftInventory.defaultSize(name)));
    hosts.keySet().forEach(host -> nodes.putIfAbsent(host, ""));
    String leaderNode = nodes.getOrDefault(leader, "");
    boolean hasLeader = SystemTerms.of(DraftInventory.groupOf(leaderNode)).has(Setting.LEADER);
    return new DraftInventory(
            sizes, nodes, hasLeader ? leaderNode : "", assumptions, List.of(), subject)
        .calledFor(triggers);
  }

  private int size(String group, List<String> members, int stated) {
    boolean needsPrimary =
        SystemTerms.of(group).has(Setting.PRIMARY) && primaryOf(group, members).isEmpty();
    int needed = members.size() + (needsPrimary ? 1 : 0);
    int size = Math.max(needed, stated > 0 ? stated : DraftInventory.defaultSize(group));
    if (SystemTerms.of(group).has(Setting.LEADER) && stated == 0) {
      boolean impliesFive = members.contains(group + "-4") || members.contains(group + "-5");
      size = Math.max(size | 1, impliesFive ? 5 : 0);
    }
    return Math.min(size, MAX_GROUP_SIZE);
  }

  /** If no host is called the primary, it is the first that is not called a replica. */
  private Optional<String> primaryOf(String group, List<String> members) {
    if (members.contains(primary)) {
      return Optional.of(primary);
    }
    List<String> candidates = members.stream().filter(host -> !replicas.contains(host)).toList();
    return candidates.contains(group + "-0")
        ? Optional.of(group + "-0")
        : candidates.stream().findFirst();
  }

  /** A host keeps its name if a simulated node has it. */
  private void assign(
      String group,
      List<String> members,
      int size,
      Map<String, String> nodes,
      List<String> assumptions) {
    List<String> free =
        new ArrayList<>(IntStream.range(0, size).mapToObj(index -> group + "-" + index).toList());
    if (SystemTerms.of(group).has(Setting.PRIMARY)) {
      String first = free.remove(0);
      Optional<String> chosen = primaryOf(group, members);
      chosen.ifPresent(host -> nodes.put(host, first));
      if (chosen.isPresent() && !chosen.get().equals(primary)) {
        assumptions.add("The %s primary is assumed to be %s.".formatted(group, chosen.get()));
      }
    }
    members.stream()
        .filter(host -> !nodes.containsKey(host) && free.remove(host))
        .forEach(host -> nodes.put(host, host));
    List<String> unassigned = members.stream().filter(host -> !nodes.containsKey(host)).toList();
    int placed = Math.min(unassigned.size(), free.size());
    List<String> sorted = unassigned.subList(0, placed).stream().sorted().toList();
    IntStream.range(0, placed).forEach(index -> nodes.put(sorted.get(index), free.get(index)));
    if (placed < unassigned.size()) {
      assumptions.add(
          "The %s nodes are limited to %d; %d more hosts have no node and get no suggestions."
              .formatted(group, size, unassigned.size() - placed));
    }
  }
}
