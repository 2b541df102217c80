package dev.skew.rehearse.incident.draft;

import dev.skew.rehearse.incident.Passage;
import dev.skew.rehearse.incident.Timeline;
import dev.skew.rehearse.incident.draft.SystemTerms.Setting;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Collects the systems and hosts that a document names, and assigns simulated nodes to them. Add
 * the rows in the order of the timeline, and then call {@link #inventory} once.
 */
final class InventoryBuilder {

  private static final int MAX_PASSAGES = 1_000;

  /** A system that the title does not name is the subject only if this many rows name it. */
  private static final int MIN_SUBJECT_ROWS = 2;

  private final NamedSystems systems = new NamedSystems();
  private final NamedHosts hosts = new NamedHosts();
  private final InitialRoles roles = new InitialRoles();

  /** Possible names of services. A draft has one only if a given command names its nodes. */
  private final Set<String> services = new TreeSet<>();

  private final Timeline timeline;
  private final List<String> systemsInTitle;

  InventoryBuilder(Timeline timeline) {
    this.timeline = timeline;
    this.systemsInTitle = systemsInTitle(timeline);
  }

  /** Both the opening passage and the name of the incident count as the title. */
  private static List<String> systemsInTitle(Timeline timeline) {
    Stream<String> opening =
        timeline.prose().stream()
            .filter(each -> each.section().isEmpty() || each.section().equalsIgnoreCase("title"))
            .limit(1)
            .map(Passage::text);
    return Stream.concat(opening, Stream.of(timeline.incident().replace('-', ' ')))
        .flatMap(title -> Clause.split(title).stream())
        .flatMap(clause -> clause.systems().stream())
        .toList();
  }

  void add(ParsedRow row) {
    List<Mention> events =
        row.mentions().stream()
            .map(alternatives -> alternatives.get(0))
            .filter(each -> each.skipReason().isEmpty())
            .toList();
    for (Clause clause : row.clauses()) {
      Optional<PhraseRule> rule =
          events.stream()
              .filter(each -> each.clause().equals(clause))
              .map(Mention::rule)
              .findFirst();
      rule.ifPresent(roles::startClause);
      for (int i = 0; i < clause.tokens().size(); i++) {
        addToken(row, clause, i, rule);
      }
    }
    systems.endRow();
    if (events.stream().anyMatch(each -> each.rule().isFault())) {
      roles.endRowWithFault();
    }
  }

  private void addToken(ParsedRow row, Clause clause, int index, Optional<PhraseRule> rule) {
    RowToken token = clause.tokens().get(index);
    Optional<String> system = HostNames.systemOf(token.text());
    if (system.isPresent()) {
      systems.count(system.get());
      systems.addWord(token.text(), system.get());
    } else if (isService(clause, index)) {
      services.add(token.value());
    } else if (token.is(RowToken.HOST)) {
      HostInClause host = new HostInClause(clause, index);
      // A host of no known system matters only in a row that describes an event.
      if (!row.mentions().isEmpty() || host.system().isPresent()) {
        addHost(host, rule);
      }
    } else if (clause.says("cluster-size", index) && token.value().matches("[3-9]")) {
      systems.addSize(clause.systems().stream().findFirst(), Integer.parseInt(token.value()));
    }
  }

  /** Whether a token names a service, as in "checkout-api" or "the checkout service". */
  private static boolean isService(Clause clause, int index) {
    RowToken token = clause.tokens().get(index);
    return token.is(RowToken.SERVICE)
        || (clause.word(index + 1).equals("service") && token.text().matches("[a-z]+"));
  }

  private void addHost(HostInClause host, Optional<PhraseRule> rule) {
    if (HostNames.isUnsimulated(host.name()) || !hosts.hasRoomFor(host.name())) {
      return;
    }
    Optional<String> system = host.system();
    hosts.add(host.name(), system);
    system.ifPresent(systems::count);
    roles.add(host, rule);
  }

  DraftInventory inventory() {
    addProse();
    hosts.inferFromSiblings();
    Optional<String> database = resolveDatabase();
    Optional<String> subject = subjectInTitle(database).or(this::subjectOfRows);
    subject.ifPresent(systems::assignSizeWithoutSystem);
    return assignNodes(subject).calledFor(systems.words());
  }

  /**
   * Reads the text around the timeline for databases, the systems of the title, and what known
   * hosts run. Any other system in it is likely a casual mention.
   */
  private void addProse() {
    NamedSystems inProse = new NamedSystems();
    for (Clause clause : proseClauses()) {
      for (int i = 0; i < clause.tokens().size(); i++) {
        RowToken token = clause.tokens().get(i);
        Optional<String> system = HostNames.systemOf(token.text()).filter(this::countsInProse);
        if (system.isPresent()) {
          inProse.count(system.get());
          systems.addWord(token.text(), system.get());
        } else if (token.is(RowToken.HOST) && hosts.contains(token.value())) {
          addHost(new HostInClause(clause, i), Optional.empty());
        }
      }
    }
    systemsInTitle.forEach(systems::addUncounted);
    inProse.ranked().forEach(systems::addUncounted);
  }

  private List<Clause> proseClauses() {
    return timeline.prose().stream()
        .limit(MAX_PASSAGES)
        .flatMap(passage -> Clause.split(passage.text()).stream())
        .toList();
  }

  private boolean countsInProse(String system) {
    return SystemTerms.of(system).has(Setting.PRIMARY) || systemsInTitle.contains(system);
  }

  /** Takes "the database" for the database product that is named most, and returns that system. */
  private Optional<String> resolveDatabase() {
    Optional<String> database = SystemTerms.databaseAmong(systems.ranked());
    database.ifPresentOrElse(systems::nameDatabase, systems::dropDatabase);
    database.ifPresent(hosts::nameDatabase);
    return database;
  }

  private Optional<String> subjectInTitle(Optional<String> database) {
    return systemsInTitle.stream()
        .flatMap(each -> each.equals(SystemTerms.DATABASE) ? database.stream() : Stream.of(each))
        .filter(SystemTerms::isRole)
        .findFirst();
  }

  /** The most mentioned data store among those that at least a third of the rows name. */
  private Optional<String> subjectOfRows() {
    double minRows = Math.max(MIN_SUBJECT_ROWS, timeline.rows().size() / 3.0);
    return systems.ranked().stream()
        .filter(each -> SystemTerms.isRole(each) && systems.rowsNaming(each) >= minRows)
        .findFirst();
  }

  private DraftInventory assignNodes(Optional<String> subject) {
    Map<String, Integer> sizes = new LinkedHashMap<>();
    Map<String, String> nodeByHost = new LinkedHashMap<>();
    List<String> assumptions = new ArrayList<>(systems.assumptions());
    for (String system : systems.ranked()) {
      NodeGroup group =
          new NodeGroup(system, hosts.running(system), systems.statedSize(system), roles);
      sizes.put(system, group.size());
      nodeByHost.putAll(group.nodeByHost());
      assumptions.addAll(group.assumptions());
    }
    Optional<String> leader = roles.leader().map(nodeByHost::get).filter(InventoryBuilder::canLead);
    services.forEach(name -> sizes.putIfAbsent(name, DraftInventory.defaultSize(name)));
    hosts.all().forEach(host -> nodeByHost.putIfAbsent(host, ""));
    return new DraftInventory(
        sizes, nodeByHost, leader.orElse(""), assumptions, List.of(), subject.orElse(""));
  }

  private static boolean canLead(String node) {
    return SystemTerms.of(DraftInventory.groupOf(node)).has(Setting.LEADER);
  }
}
