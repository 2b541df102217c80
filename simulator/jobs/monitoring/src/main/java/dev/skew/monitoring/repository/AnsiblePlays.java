package dev.skew.monitoring.repository;

import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Placeholders;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The roles that the playbooks of Ansible apply, and the hosts to which they apply them. */
public final class AnsiblePlays {
  private static final Pattern ROLE = Pattern.compile("(?:^|/)roles/([^/]+)/");
  private static final Pattern INCLUSION =
      Pattern.compile("(ansible\\.(builtin|legacy)\\.)?(import|include)_role");
  private static final Pattern KEYS = Pattern.compile("hosts:|dependencies:|_role:");

  private final List<Use> uses = new ArrayList<>();

  /**
   * A line that has a role applied.
   *
   * @param role the last part of its name
   * @param hosts one pattern of the play
   */
  public record Use(String role, String hosts, Origin origin) {}

  AnsiblePlays(Repository repository) {
    List<ConfigFile> documents =
        repository.files().values().stream()
            .filter(AnsibleTasks::mayBeOfAnsible)
            .filter(file -> file.text().filter(KEYS.asPredicate()).isPresent())
            .flatMap(file -> ParsedText.verbatim(file).stream())
            .toList();
    Map<String, List<ConfigFile>> included = new TreeMap<>();
    for (ConfigFile document : documents) {
      included
          .computeIfAbsent(roleOf(document.id()).orElse(""), any -> new ArrayList<>())
          .addAll(namesIn(document, "dependencies"));
    }
    for (ConfigFile play : documents.stream().flatMap(each -> each.items().stream()).toList()) {
      for (String hosts : play.textsOrPlaceholder("hosts")) {
        namesIn(play, "roles").forEach(name -> apply(name, hosts, included));
      }
    }
    // A file of tasks outside the roles can be included by any play.
    documents.stream()
        .filter(each -> each.root().isList() && roleOf(each.id()).isEmpty())
        .flatMap(each -> each.items().stream())
        .filter(task -> !task.has("hosts"))
        .flatMap(task -> namesIn(task, "roles").stream())
        .forEach(name -> apply(name, name.id(), included));
  }

  /** The roles that a list names, and those that tasks include. */
  private static List<ConfigFile> namesIn(ConfigFile section, String list) {
    Stream<ConfigFile> ofTasks =
        section
            .descendants()
            .flatMap(task -> task.entries().entrySet().stream())
            .filter(entry -> INCLUSION.matcher(entry.getKey()).matches())
            .map(Map.Entry::getValue);
    return Stream.concat(section.items(list).stream(), ofTasks)
        .map(each -> each.part("role").or(() -> each.part("name")).orElse(each))
        .toList();
  }

  private void apply(ConfigFile name, String hosts, Map<String, List<ConfigFile>> included) {
    String role =
        Placeholders.areIn(name.text()) ? name.text() : name.text().replaceFirst(".*[/.=]", "");
    boolean isNew =
        uses.stream().noneMatch(use -> use.role.equals(role) && use.hosts.equals(hosts));
    if (isNew && !role.isEmpty()) {
      uses.add(new Use(role, hosts, name.origin()));
      included.getOrDefault(role, List.of()).forEach(each -> apply(each, hosts, included));
    }
  }

  /** The last part of the name of the role that has a file. */
  public static Optional<String> roleOf(String file) {
    return ROLE.matcher(file)
        .results()
        .map(match -> match.group(1).replaceFirst(".*\\.", ""))
        .reduce((outer, inner) -> inner);
  }

  public List<Use> uses() {
    return List.copyOf(uses);
  }

  /** Whether there are playbooks, and they name all of their roles literally. */
  public boolean areKnown() {
    return !uses.isEmpty() && uses.stream().noneMatch(use -> Placeholders.areIn(use.role));
  }

  boolean mayApply(String file) {
    return !areKnown() || roleOf(file).isEmpty() || !hostsOf(file).isEmpty();
  }

  /** Whether two files are evidently applied to one host. */
  public boolean shareHost(String file, String other) {
    List<String> hosts = hostsOf(file);
    List<String> others = hostsOf(other);
    return file.equals(other)
        || (roleOf(file).isPresent() && roleOf(file).equals(roleOf(other)))
        || !Collections.disjoint(hosts, others)
        || (hosts.contains("all") && !others.isEmpty())
        || (others.contains("all") && !hosts.isEmpty());
  }

  private List<String> hostsOf(String file) {
    String role = roleOf(file).orElse("");
    return uses.stream().filter(use -> use.role.equals(role)).map(Use::hosts).toList();
  }
}
