package dev.skew.rehearse.incident.draft;

import dev.skew.rehearse.incident.draft.SystemTerms.Setting;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The simulated nodes of a draft, or the candidates for them that a document names.
 *
 * @param sizes the number of nodes of each role or service, the most mentioned first
 * @param hosts the node that represents each of the timeline's hosts; empty if none does
 * @param leader the node that the timeline calls the leader; empty if it names none
 * @param assumptions shown to the user; one about a group starts with "The" and its name
 * @param sections the settings of systems, each a line of YAML
 * @param subject the data store that the incident is about; empty if there is none
 */
record DraftInventory(
    Map<String, Integer> sizes,
    Map<String, String> hosts,
    String leader,
    List<String> assumptions,
    List<String> sections,
    String subject) {

  /** The service that receives the clients' requests and calls the others. */
  static final String ENTRY_SERVICE = "entry";

  static final String DEFAULT_SERVICE = "backend";

  private static final int MAX_NAMED_NODES = 200;
  private static final Pattern NODES =
      Pattern.compile("--(?:nodes?|peers|replicas|to|source|via|donor|candidate)[ =](\\S+)");
  private static final Pattern NODE = Pattern.compile("[a-z][a-z0-9-]*-\\d{1,3}");
  private static final Pattern GROUPS =
      Pattern.compile("(?:role:|--role[ =]|--service[ =]|--edge[ =][a-z0-9-]+:)([a-z][a-z0-9-]*)");

  /** The first data store among some groups. */
  static Optional<String> firstStore(Set<String> groups) {
    return groups.stream().filter(SystemTerms::isRole).findFirst();
  }

  static int defaultSize(String group) {
    return SystemTerms.isRole(group) ? 3 : 2;
  }

  /** The role or service of a node. */
  static String groupOf(String node) {
    return node.substring(0, Math.max(0, node.lastIndexOf('-')));
  }

  static List<String> nodesIn(String command) {
    return NODES
        .matcher(command)
        .results()
        .flatMap(found -> Stream.of(found.group(1).split(",")))
        .filter(NODE.asMatchPredicate())
        .toList();
  }

  /** The groups that a command names, with the number of nodes that it needs of each. */
  static Map<String, Integer> groupsIn(String command) {
    Map<String, Integer> groups = new LinkedHashMap<>();
    SystemTerms.all().stream()
        .filter(each -> command.matches(each.text(Setting.COMMANDS)))
        .forEach(each -> groups.put(each.role(), 0));
    GROUPS.matcher(command).results().forEach(found -> groups.put(found.group(1), 0));
    for (String node : nodesIn(command)) {
      int size = Integer.parseInt(node.substring(node.lastIndexOf('-') + 1)) + 1;
      groups.merge(groupOf(node), size, Math::max);
    }
    return groups;
  }

  /** Returns empty if the host has no node. */
  Optional<String> groupOfHost(String host) {
    return Optional.ofNullable(hosts.get(host))
        .map(DraftInventory::groupOf)
        .filter(group -> !group.isEmpty());
  }

  /** The systems, in the order of the plugins. */
  List<SystemTerms> systems() {
    return SystemTerms.all().stream().filter(each -> sizes.containsKey(each.role())).toList();
  }

  List<String> services() {
    return sizes.keySet().stream().filter(group -> !SystemTerms.isRole(group)).toList();
  }

  List<String> nodes(String group) {
    return IntStream.range(0, sizes.getOrDefault(group, defaultSize(group)))
        .mapToObj(index -> group + "-" + index)
        .toList();
  }

  boolean hasNodesOf(String command) {
    return groupsIn(command).entrySet().stream()
        .allMatch(needed -> needed.getValue() <= sizes.getOrDefault(needed.getKey(), -1));
  }

  DraftInventory withService(String service) {
    Map<String, Integer> grown = new LinkedHashMap<>(sizes);
    grown.putIfAbsent(service, defaultSize(service));
    return new DraftInventory(grown, hosts, leader, assumptions, sections, subject);
  }

  /** Exactly the systems and nodes that commands need. */
  DraftInventory including(List<String> commands) {
    Map<String, Integer> needed = new LinkedHashMap<>();
    for (String command : commands) {
      for (var named : groupsIn(command).entrySet()) {
        String group = named.getKey();
        boolean isKnown =
            SystemTerms.isRole(group) || Words.is("tier", group) || sizes.containsKey(group);
        if (named.getValue() == 0 || isKnown || needed.containsKey(group)) {
          grow(needed, group, named.getValue());
        }
      }
    }
    if (commands.stream().anyMatch(command -> command.startsWith("chaos service"))
        && needed.keySet().stream().allMatch(SystemTerms::isRole)) {
      grow(needed, DEFAULT_SERVICE, 0);
    }
    List<String> all = new ArrayList<>(assumptions);
    if (needed.isEmpty() && !commands.isEmpty()) {
      String role = firstStore(sizes.keySet()).orElse(SystemTerms.all().get(0).role());
      grow(needed, role, 0);
      all.add("The commands name no system; the draft uses %s.".formatted(role));
    }
    Set<String> words = Set.copyOf(List.of(String.join(" ", commands).split("[ -]")));
    return only(needed, all).calledFor(words);
  }

  /** A copy without the groups that are not needed, and without what is assumed about them. */
  private DraftInventory only(Map<String, Integer> needed, List<String> allAssumptions) {
    Set<String> used =
        needed.keySet().stream()
            .map(group -> SystemTerms.of(group).text(Setting.USES))
            .collect(Collectors.toSet());
    Map<String, Integer> kept = new LinkedHashMap<>(sizes);
    List<String> stated = new ArrayList<>(allAssumptions);
    List<String> settings = new ArrayList<>(sections);
    for (String group : sizes.keySet()) {
      if (!needed.containsKey(group) && !used.contains(group)) {
        kept.remove(group);
        stated.removeIf(each -> each.startsWith("The " + group + " "));
        settings.remove(SystemTerms.of(group).text(Setting.SECTION));
      }
    }
    needed.forEach((group, size) -> kept.merge(group, size, Math::max));
    String first = kept.containsKey(groupOf(leader)) ? leader : "";
    return new DraftInventory(kept, hosts, first, stated, settings, subject);
  }

  /**
   * A copy with the further systems and the sections that its systems need, given some words of
   * rows or commands.
   */
  DraftInventory calledFor(Set<String> words) {
    Map<String, Integer> grown = new LinkedHashMap<>(sizes);
    List<String> all = new ArrayList<>(assumptions);
    Set<String> settings = new LinkedHashSet<>(sections);
    for (SystemTerms system : systems()) {
      String used = system.text(Setting.USES);
      if (system.hasAny(Setting.USES_IF, words) && !grown.containsKey(used)) {
        grow(grown, used, 0);
        all.add("The %s nodes are assumed to use %s.".formatted(system.role(), used));
      }
      if (system.has(Setting.SECTION_IF)
          ? system.hasAny(Setting.SECTION_IF, words)
          : system.has(Setting.SECTION)) {
        settings.add(system.text(Setting.SECTION));
      }
    }
    return new DraftInventory(grown, hosts, leader, all, List.copyOf(settings), subject);
  }

  private static void grow(Map<String, Integer> sizes, String group, int size) {
    if (!group.matches("|client|service|all|" + ENTRY_SERVICE) && size <= MAX_NAMED_NODES) {
      sizes.merge(group, Math.max(size, sizes.getOrDefault(group, defaultSize(group))), Math::max);
    }
  }
}
