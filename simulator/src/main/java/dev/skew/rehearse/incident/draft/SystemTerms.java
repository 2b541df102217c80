package dev.skew.rehearse.incident.draft;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** The settings in a system's vocabulary. {@code vocabulary.txt} describes them. */
record SystemTerms(String role, Map<SystemTerms.Setting, List<String>> settings) {

  enum Setting {
    NAMES,
    STAND_INS,
    HOST_NAMES,
    WEAK_HOST_NAMES,
    OWN_WORDS,
    ALARMS,
    COMMANDS,
    READ,
    INVARIANTS,
    PRIMARY,
    LEADER,
    SELECTORS,
    SUCCESSOR,
    TIMING,
    HEARTBEAT_KEYS,
    ELECTION_KEY
  }

  /** The systems whose servers a draft can contain, in the order of the plugins. */
  static List<SystemTerms> all() {
    return Vocabulary.STANDARD.systems();
  }

  /** Without settings if the group is a service. */
  static SystemTerms of(String group) {
    return find(each -> each.role.equals(group)).orElse(new SystemTerms(group, Map.of()));
  }

  static Optional<SystemTerms> find(Predicate<SystemTerms> test) {
    return all().stream().filter(test).findFirst();
  }

  static boolean isRole(String group) {
    return of(group).has(Setting.READ);
  }

  static String defaultRole() {
    return all().get(0).role;
  }

  /** The role that "primary" and "replica" imply if a row names no system. */
  static String replicatedRole() {
    return find(each -> each.has(Setting.PRIMARY)).map(SystemTerms::role).orElse(defaultRole());
  }

  List<String> words(Setting setting) {
    return settings.getOrDefault(setting, List.of());
  }

  String text(Setting setting) {
    return String.join(" ", words(setting));
  }

  boolean has(Setting setting) {
    return settings.containsKey(setting) && !text(setting).equals("false");
  }

  boolean isCalled(String word) {
    return words(Setting.NAMES).contains(word) || words(Setting.STAND_INS).contains(word);
  }
}
