package dev.skew.monitoring.input;

import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.files.FileTree;
import dev.skew.monitoring.files.LeftOut;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.repository.Container;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.monitoring.repository.RepositoryFile;
import dev.skew.monitoring.repository.Subject;
import dev.skew.monitoring.repository.UnreadFile;
import dev.skew.observe.alert.RuleDocument;
import dev.skew.runs.input.InputFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A directory that the user has named, with the monitoring that an audit of it reads. */
public final class MonitoringDirectory {
  private static final Pattern NO_GROUPS =
      Pattern.compile("\\A\\s*+(null|\\{})?\\s*+\\z|(?m)^groups: *+(\\[])?\\s*+\\z");

  private final Path root;
  private final Map<String, RepositoryFile> files = new LinkedHashMap<>();
  private final Wiring wiring;
  private final Map<String, FoundRules> rules = new TreeMap<>(FileTree.ORDER);
  private final Map<String, String> notes = new TreeMap<>();

  public MonitoringDirectory(Path root) {
    this(root, Set.of());
  }

  /** Has neither rules nor notes for the files that the caller reads itself. */
  MonitoringDirectory(Path root, Set<Path> readByCaller) {
    this.root = root;
    FileTree.search(root, RepositoryFile.CANDIDATE).stream()
        .map(each -> RepositoryFile.of(root, each))
        .forEach(file -> files.put(file.name(), file));
    this.wiring = Wiring.read(files.values().stream().filter(this::isOriginal).toList());
    FoundRules.in(wiring).forEach(each -> rules.put(each.file(), each));
    Set<String> ruleDirectories =
        rules.keySet().stream().map(FileNames::directory).collect(Collectors.toSet());
    for (UnreadFile each : wiring.unread()) {
      if (each.cause() == UnreadFile.Cause.UNREADABLE
          || (each.cause() == UnreadFile.Cause.TEMPLATE
              && each.subjects().contains(Subject.RULES))) {
        addUnread(each, ruleDirectories);
      }
    }
    otherFiles().stream()
        .filter(each -> isAmongRules(each.name(), ruleDirectories))
        .forEach(this::addIfEmpty);
    for (String name : files.keySet()) {
      if (readByCaller.contains(pathOf(name))) {
        rules.remove(name);
        notes.remove(name);
      }
    }
  }

  /** The copies that {@code skew init} has made count only if the user names their project. */
  private boolean isOriginal(RepositoryFile file) {
    return !file.path().contains("/") || !RepositoryFile.isDrafted(pathOf(file.name()));
  }

  /** Generators write an empty file when there are no rules. */
  private void addIfEmpty(RepositoryFile file) {
    file.text()
        .filter(NO_GROUPS.asPredicate())
        .ifPresent(text -> rules.put(file.name(), FoundRules.inPlace(file.name(), text)));
  }

  /** A rule file that cannot be opened is an error, because results without it would mislead. */
  private void addUnread(UnreadFile file, Set<String> ruleDirectories) {
    String name = file.origin().source();
    if (file.cause() == UnreadFile.Cause.TEMPLATE) {
      String loss = rules.containsKey(name) ? "further rules may be missing" : "rules not read";
      notes.put(name, file.origin() + ": " + loss + "; " + file.detail());
    } else if (seemsToBeRuleFile(name, ruleDirectories)) {
      rules.put(name, new FoundRules(name, "", false, List.of(file.detail()), List.of()));
    } else {
      notes.put(name, "not read: " + file.detail());
    }
  }

  private boolean seemsToBeRuleFile(String name, Set<String> ruleDirectories) {
    if (!FileTree.YAML_OR_JSON.matcher(name).find() || LeftOut.isAuxiliary(relativePathOf(name))) {
      return false;
    }
    return Objects.requireNonNull(files.get(name))
        .legibleStart()
        .map(RuleDocument::resemblesRules)
        .orElseGet(() -> isAmongRules(name, ruleDirectories));
  }

  /** If no rules were found, any place can be theirs. */
  private static boolean isAmongRules(String name, Set<String> ruleDirectories) {
    return ruleDirectories.isEmpty() || ruleDirectories.contains(FileNames.directory(name));
  }

  public List<FoundRouting> routings() {
    return FoundRouting.in(wiring);
  }

  /** All files that were searched, in the order of their paths. */
  public List<RepositoryFile> files() {
    return List.copyOf(files.values());
  }

  public List<FoundRules> rules() {
    return List.copyOf(rules.values());
  }

  public Optional<FoundRules> rulesIn(String name) {
    return Optional.ofNullable(rules.get(name));
  }

  /** The path of a file, which starts with the directory as the user wrote it. */
  public Path pathOf(String name) {
    return root.resolve(relativePathOf(name));
  }

  private String relativePathOf(String name) {
    return Objects.requireNonNull(files.get(name)).path();
  }

  /** The YAML and JSON files that have no rules, and that no note mentions. */
  public List<RepositoryFile> otherFiles() {
    Set<String> skipped = Set.copyOf(wiring.repository().skipped());
    return files.values().stream()
        .filter(each -> FileTree.YAML_OR_JSON.matcher(each.name()).find())
        .filter(
            each ->
                !rules.containsKey(each.name())
                    && !notes.containsKey(each.name())
                    && !skipped.contains(each.name()))
        .toList();
  }

  /** The files in which an audit finds servers, containers and the objects of a cluster. */
  public List<Path> wiringFiles() {
    return Stream.of(
            wiring.servers().stream().map(PrometheusServer::origin),
            wiring.containers().stream().map(Container::origin),
            wiring.repository().manifests().stream().map(each -> each.file().origin()))
        .flatMap(origins -> origins)
        .map(Origin::source)
        .distinct()
        .filter(files::containsKey)
        .map(this::pathOf)
        .toList();
  }

  /** Says which files may have further rules, except for those that the caller has used. */
  public List<String> notes(Predicate<Path> isUsed) {
    List<String> all =
        new ArrayList<>(notes.values().stream().limit(InputFiles.MAX_LISTED).toList());
    if (notes.size() > all.size()) {
      all.add("%s: %d more not read; see skew audit".formatted(root, notes.size() - all.size()));
    }
    List<String> skipped =
        wiring.repository().skipped().stream()
            .filter(name -> !isUsed.test(pathOf(name)))
            .map(this::relativePathOf)
            .toList();
    if (!skipped.isEmpty()) {
      all.add(
          "%s: skipped as tests or examples: %s; name a file to include it"
              .formatted(root, InputFiles.listing(skipped)));
    }
    return all;
  }
}
