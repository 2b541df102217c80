package dev.skew.monitoring.prometheus;

import dev.skew.kernel.text.Listing;
import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Doubt;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.repository.AnsibleRoles;
import dev.skew.monitoring.repository.AnsibleTasks;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Container;
import dev.skew.monitoring.repository.FileGlobs;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.monitoring.repository.Links;
import dev.skew.monitoring.rules.RuleLoading;
import dev.skew.monitoring.rules.RuleUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The {@code rule_files} of a configuration.
 *
 * @param container the one that runs the configuration, if the repository shows it
 * @param laterDocuments the rules that follow others in one file; never iterated
 */
public record RulePatterns(
    ConfigFile config,
    List<Entry> entries,
    Optional<Container> container,
    Set<Origin> laterDocuments,
    Links links,
    AnsibleTasks tasks)
    implements RuleLoading {
  public static final Fact PLACED_BY_NAME =
      Origin.ASSUMED.says("a rule file whose name fits rule_files is deployed to that path");

  private static final Fact IS_CURRENT_ROLE =
      Origin.ASSUMED.says(
          "your Ansible role loads the YAML files that it copies, and not only *.rules");

  /**
   * One pattern.
   *
   * @param path resolved against the place of the configuration
   * @param isKnown whether the repository has every file that it can match
   * @param isUnexplained whether no rule file has a name that fits, so that one may be renamed at
   *     deployment
   * @param presumed the IDs of the files that it is taken to mean, if no path matches; never
   *     iterated
   */
  public record Entry(
      String path,
      Origin origin,
      Predicate<String> matchesPath,
      Predicate<String> matchesName,
      boolean isKnown,
      boolean isUnexplained,
      Set<String> presumed) {}

  static RulePatterns read(ServerFiles files, List<RuleUnit> units) {
    ConfigFile config = files.config();
    List<ConfigFile> patterns = config.itemsOrPlaceholder("rule_files");
    if (patterns.isEmpty()) {
      patterns =
          config.entries().values().stream()
              .filter(each -> Placeholders.areIn(each.root().path()))
              .toList();
    }
    Set<String> seen = new HashSet<>(); // never iterated
    Set<Origin> later = new HashSet<>(); // never iterated
    for (RuleUnit unit : units) {
      ConfigFile file = unit.file();
      if (unit.form() == RuleUnit.Form.FILE
          && !file.hasOptionalBlocks()
          && file.id().equals(file.origin().source())
          && !seen.add(file.id())) {
        later.add(file.origin());
      }
    }
    return new RulePatterns(
        config,
        AnsibleRoles.writes(config)
            ? copiedByRole(patterns, files, units)
            : patterns.stream().map(each -> entry(each, files, units)).toList(),
        files.container(),
        later,
        files.links(),
        files.tasks());
  }

  /** The role copies the files that its patterns match, and writes one file itself. */
  private static List<Entry> copiedByRole(
      List<ConfigFile> patterns, ServerFiles files, List<RuleUnit> units) {
    FileGlobs globs = files.fileGlobs();
    List<RuleUnit> stated =
        units.stream()
            .filter(each -> !nameOf(each.file().id()).equals(AnsibleRoles.RULE_FILE))
            .toList();
    return patterns.stream()
        .map(
            pattern ->
                pattern.text().equals(AnsibleRoles.RULE_FILE)
                    ? entry(pattern, files, units)
                    : globs
                        .resolve(pattern.text())
                        .map(path -> knownEntry(path, pattern.origin(), stated))
                        .orElseGet(() -> entry(pattern, files, stated)))
        .toList();
  }

  private static Entry knownEntry(String path, Origin origin, List<RuleUnit> units) {
    Predicate<String> matchesName = FileNames.glob(FileNames.last(path));
    boolean isUnexplained =
        units.stream().noneMatch(unit -> matchesName.test(nameOf(unit.file().id())));
    return new Entry(
        path, origin, FileNames.glob(path), matchesName, true, isUnexplained, Set.of());
  }

  private static Entry entry(ConfigFile pattern, ServerFiles files, List<RuleUnit> units) {
    String path = files.resolve(pattern);
    Predicate<String> matchesName = FileNames.glob(FileNames.last(path));
    List<RuleUnit> named =
        units.stream().filter(unit -> matchesName.test(nameOf(unit.file().id()))).toList();
    boolean isKnown = files.isKnown(pattern);
    boolean isPlaced =
        isKnown
            || !Collections.disjoint(
                Set.copyOf(files.matching(pattern)),
                named.stream().map(each -> each.file().id()).toList());
    return new Entry(
        path,
        pattern.origin(),
        FileNames.glob(path),
        matchesName,
        isKnown,
        named.isEmpty(),
        isPlaced ? Set.of() : likeliest(path, pattern.origin(), named));
  }

  /**
   * The nearest files, and of those the ones whose directory has the name that the pattern wants.
   */
  private static Set<String> likeliest(String path, Origin place, List<RuleUnit> named) {
    List<RuleUnit> files =
        named.stream().filter(each -> each.form() == RuleUnit.Form.FILE).toList();
    List<String> near =
        FileNames.nearest(
                FileNames.directory(place.source()), files, each -> each.file().origin().source())
            .stream()
            .map(each -> each.file().id())
            .toList();
    Predicate<String> fits = FileNames.glob(FileNames.lastTwo(path));
    List<String> fitting =
        near.stream().filter(id -> fits.test(FileNames.lastTwo(FileNames.rendered(id)))).toList();
    return Set.copyOf(fitting.isEmpty() ? near : fitting);
  }

  private static String nameOf(String id) {
    return FileNames.last(FileNames.rendered(id));
  }

  @Override
  public Optional<Conclusion> loads(RuleUnit unit) {
    Conclusion isLoaded = loads(unit.file().id());
    Origin start = unit.file().origin();
    if (isLoaded.isPossible() && laterDocuments.contains(start)) {
      return Optional.of(
          Conclusion.no(
              start.says("follows ---, but Prometheus reads only the first document of a file")));
    }
    // A file for another ruler, or a resource, matters here only if Prometheus is given it.
    return Optional.of(isLoaded)
        .filter(each -> unit.form() == RuleUnit.Form.FILE || isProven(each));
  }

  /** Whether the server reads the file with an ID, whatever its content. */
  public Conclusion loads(String id) {
    return byDestination(id).orElseGet(() -> byPathOrName(id));
  }

  /** The answer that the tasks of Ansible give, if they do. */
  public Optional<Conclusion> byDestination(String id) {
    return container.filter(each -> !each.isOfAnsible()).isPresent()
        ? Optional.empty()
        : new InstalledRules(config, container, tasks).loads(id);
  }

  private Conclusion byPathOrName(String id) {
    List<String> paths = pathsOf(id);
    for (Entry entry : entries) {
      if (paths.stream().anyMatch(entry.matchesPath)) {
        return Conclusion.yes(entry.origin.says(key() + " matches the file"))
            .because(isOfRole() && !id.endsWith(".rules") ? List.of(IS_CURRENT_ROLE) : List.of());
      }
    }
    boolean isMountedElsewhere =
        container.isPresent() && !paths.isEmpty() && FileNames.rendered(id).equals(id);
    for (Entry entry : entries) {
      if ((entry.presumed.contains(id) && !isMountedElsewhere)
          || paths.stream().map(FileNames::rendered).anyMatch(entry.matchesPath)) {
        return Conclusion.yes(
            entry.origin.says(key() + " fits the name of the file"), PLACED_BY_NAME);
      }
    }
    for (Entry entry : entries) {
      if (!entry.isKnown && (entry.isUnexplained || entry.matchesName.test(nameOf(id)))) {
        return Conclusion.unknown(
            Doubt.UNPLACED_FILE,
            entry.origin.says(
                key() + " may match the file, but no mount shows where it is placed"));
      }
    }
    return leftOut(paths);
  }

  /** Whether an answer is yes, and rests on more than the name of a file. */
  public static boolean isProven(Conclusion isLoaded) {
    return isLoaded.answer() == Answer.YES && !isLoaded.evidence().contains(PLACED_BY_NAME);
  }

  /** Whether a pattern fits the name of a file, in whatever directory. */
  public boolean fitsNameOf(String id) {
    return entries.stream().anyMatch(each -> each.matchesName.test(nameOf(id)));
  }

  private Conclusion leftOut(List<String> paths) {
    List<Fact> evidence = new ArrayList<>();
    evidence.add(
        config
            .originAt("rule_files")
            .says(
                entries.isEmpty()
                    ? "has no " + key()
                    : key() + " has " + Listing.of(statedPatterns(), 6)));
    String mount =
        paths.isEmpty() ? " does not mount the file" : " mounts the file at " + paths.get(0);
    container.ifPresent(each -> evidence.add(each.origin().says(each.name() + mount)));
    return Conclusion.no().because(evidence);
  }

  private List<String> statedPatterns() {
    return config.texts("rule_files").stream()
        .filter(each -> !isOfRole() || !each.equals(AnsibleRoles.RULE_FILE))
        .toList();
  }

  /** Whether the patterns are those of the files that an Ansible role copies. */
  public boolean isOfRole() {
    return AnsibleRoles.writes(config);
  }

  private String key() {
    return isOfRole() ? AnsibleRoles.RULE_FILES : "rule_files";
  }

  /** Whether an Ansible role copies rules from the directory of a file. */
  public boolean copiesFromDirectoryOf(String id) {
    return isOfRole()
        && entries.stream()
            .anyMatch(
                each ->
                    each.isKnown && FileNames.directory(each.path).equals(FileNames.directory(id)));
  }

  /** Where the server sees a file. */
  public List<String> pathsOf(String id) {
    return container.map(each -> each.pathsOf(id)).orElseGet(() -> links.namesOf(id));
  }
}
