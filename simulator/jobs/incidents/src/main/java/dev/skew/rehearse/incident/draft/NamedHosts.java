package dev.skew.rehearse.incident.draft;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The hosts of a document in the order of their first mention, and the system that each runs. */
final class NamedHosts {

  private static final int MAX_HOSTS = 200;

  private final Set<String> names = new LinkedHashSet<>();

  /** Has no entry for a host whose system is unknown. */
  private final Map<String, String> systemByHost = new HashMap<>(); // never iterated

  boolean contains(String host) {
    return names.contains(host);
  }

  boolean hasRoomFor(String host) {
    return names.size() < MAX_HOSTS || contains(host);
  }

  /** Adds a mention of a host. The first product that is named for it is kept. */
  void add(String host, Optional<String> system) {
    names.add(host);
    if (systemOf(host).filter(SystemTerms::isRole).isEmpty()) {
      system.ifPresent(each -> systemByHost.put(host, each));
    }
  }

  /** Gives a host without a system that of a host whose name differs only in its number. */
  void inferFromSiblings() {
    Map<String, String> systemByStem = new HashMap<>(); // never iterated
    for (String host : names) {
      String stem = HostNames.stem(host);
      if (!stem.isEmpty()) {
        systemOf(host).ifPresent(system -> systemByStem.putIfAbsent(stem, system));
      }
    }
    for (String host : names) {
      String ofSibling = systemByStem.get(HostNames.stem(host));
      if (ofSibling != null) {
        systemByHost.putIfAbsent(host, ofSibling);
      }
    }
  }

  /** Assigns the hosts of "the database" to a system. */
  void nameDatabase(String system) {
    running(SystemTerms.DATABASE).forEach(host -> systemByHost.put(host, system));
  }

  List<String> all() {
    return List.copyOf(names);
  }

  List<String> running(String system) {
    return names.stream().filter(host -> system.equals(systemByHost.get(host))).toList();
  }

  private Optional<String> systemOf(String host) {
    return Optional.ofNullable(systemByHost.get(host));
  }
}
