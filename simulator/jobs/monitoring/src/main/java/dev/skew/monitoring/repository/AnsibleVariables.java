package dev.skew.monitoring.repository;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The variables of Ansible to which the files give one value, whatever the host. */
final class AnsibleVariables {
  private static final int MAX_DEPTH = 5;
  private static final int MAX_LENGTH = 10_000;
  private static final String NAME = "\\{\\{ *+([A-Za-z_]\\w*+) *+}}";
  private static final Pattern REFERENCE = Pattern.compile(NAME);
  private static final Pattern PORT = Pattern.compile("(?<=[\\w}]:)" + NAME);
  private static final Pattern AFTER_METRIC = Pattern.compile("(?<=\\w)" + NAME);
  private static final Pattern KEY = Pattern.compile("(?<![\\w.-])(\\w++):");
  private static final Pattern DEFAULTS = Pattern.compile("(^|/)roles/.+/defaults/");
  private static final Pattern FOR_ALL_HOSTS = Pattern.compile("(^|/)group_vars/all[./]");
  private static final Pattern OF_VARIABLES = Pattern.compile("(^|/)(group_|host_)?vars/");

  private final Collection<RepositoryFile> files;
  private final Map<String, List<Definition>> definitions = new HashMap<>(); // never iterated
  private final Map<String, List<ConfigFile>> parsed = new HashMap<>(); // never iterated

  /** The files in which each key occurs; null until a question is asked. Never iterated. */
  private @Nullable Map<String, List<RepositoryFile>> byKey;

  /**
   * A key with the name of a variable.
   *
   * @param isCertain false if it can also be the key of some other map
   */
  private record Definition(ConfigFile value, boolean isCertain) {
    boolean isDefault() {
      return DEFAULTS.matcher(value.id()).find();
    }
  }

  AnsibleVariables(Collection<RepositoryFile> files) {
    this.files = files;
  }

  /** Fills in the plain references in a text of a file, and leaves all other expressions. */
  String fill(String text, String file) {
    return fill(text, file, MAX_DEPTH);
  }

  private String fill(String text, String file, int depth) {
    return depth == 0 || text.length() > MAX_LENGTH
        ? text
        : replace(REFERENCE, text, name -> textOf(name, file, depth - 1));
  }

  /**
   * Fills in the ports of targets and the matchers behind the names of metrics. Other defaults of a
   * role, such as hosts and credentials, are too often samples that an inventory replaces.
   */
  String fillTemplate(String text, String file) {
    if (AnsiblePlays.roleOf(file).isEmpty() || !file.contains("/templates/")) {
      return text;
    }
    Set<Subject> subjects = Subject.of(text);
    if (subjects.contains(Subject.RULES)) {
      return replace(AFTER_METRIC, text, name -> textLike("\\{[^{}\\n]*}", name, file));
    }
    return text.contains("targets")
        ? replace(PORT, text, name -> textLike("\\d+", name, file))
        : text;
  }

  private Optional<String> textLike(String form, String name, String file) {
    return textOf(name, file, MAX_DEPTH).filter(value -> value.matches(form));
  }

  private static String replace(
      Pattern reference, String text, Function<String, Optional<String>> values) {
    return reference
        .matcher(text)
        .replaceAll(
            use -> Matcher.quoteReplacement(values.apply(use.group(1)).orElse(use.group())));
  }

  private Optional<String> textOf(String name, String file, int depth) {
    return valueOf(name, file)
        .filter(value -> value.root().isScalar() && !value.text().contains("\n"))
        .map(value -> fill(value.text(), file, depth));
  }

  /** The value of the variable that a whole text refers to, or else the value itself. */
  ConfigFile resolve(ConfigFile value) {
    Matcher reference = REFERENCE.matcher(value.text());
    return reference.matches() ? valueOf(reference.group(1), value.id()).orElse(value) : value;
  }

  /** The defaults of a role hide those of others, and the variables of all hosts hide both. */
  private Optional<ConfigFile> valueOf(String name, String file) {
    List<Definition> all = definitions.computeIfAbsent(name, this::definitionsOf);
    Predicate<Definition> isOfRole =
        each -> AnsiblePlays.roleOf(each.value.id()).equals(AnsiblePlays.roleOf(file));
    boolean hasOwnDefault =
        all.stream().anyMatch(each -> each.isCertain && each.isDefault() && isOfRole.test(each));
    boolean isOverridden =
        all.stream()
            .anyMatch(each -> each.isCertain && FOR_ALL_HOSTS.matcher(each.value.id()).find());
    List<Definition> visible =
        all.stream()
            .filter(each -> !each.isDefault() || !isOverridden)
            .filter(each -> !each.isDefault() || !hasOwnDefault || isOfRole.test(each))
            .toList();
    boolean agree = visible.stream().map(each -> contentOf(each.value)).distinct().count() == 1;
    return visible.stream()
        .filter(each -> agree && each.isCertain)
        .map(Definition::value)
        .findFirst();
  }

  private static List<String> contentOf(ConfigFile value) {
    return value.descendants().map(ConfigFile::text).toList();
  }

  private List<Definition> definitionsOf(String name) {
    if (byKey == null) {
      byKey = index();
    }
    List<Definition> found = new ArrayList<>();
    for (RepositoryFile file : byKey.getOrDefault(name, List.of())) {
      boolean hasVariables =
          DEFAULTS.matcher(file.name()).find() || OF_VARIABLES.matcher(file.name()).find();
      for (ConfigFile document :
          parsed.computeIfAbsent(file.name(), any -> ParsedText.verbatim(file))) {
        for (ConfigFile map : document.descendants().toList()) {
          boolean isCertain = hasVariables && map.root().path().isEmpty();
          Optional.ofNullable(map.entries().get(name))
              .ifPresent(value -> found.add(new Definition(value, isCertain)));
        }
      }
    }
    return found;
  }

  private Map<String, List<RepositoryFile>> index() {
    Map<String, List<RepositoryFile>> found = new HashMap<>();
    for (RepositoryFile file : files) {
      if (AnsibleTasks.mayBeOfAnsible(file)) {
        KEY.matcher(file.text().orElse(""))
            .results()
            .map(key -> key.group(1))
            .distinct()
            .forEach(key -> found.computeIfAbsent(key, any -> new ArrayList<>()).add(file));
      }
    }
    return found;
  }
}
