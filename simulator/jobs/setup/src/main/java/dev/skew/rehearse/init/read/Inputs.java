package dev.skew.rehearse.init.read;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.YamlValue;
import dev.skew.observe.alert.HelmTemplate;
import dev.skew.observe.alert.RuleDocument;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.pager.Routing;
import dev.skew.rehearse.init.InitException;
import dev.skew.rehearse.init.InitSupport;
import dev.skew.rehearse.init.Inventory;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.init.Platform;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.world.plugin.Plugins;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Tells the kinds of input files apart by their content, and collects what they describe. */
public final class Inputs {

  private static final Pattern COMPOSE_NAME = Pattern.compile("(?i).*compose[^/\\\\]*");
  private static final Pattern KNOWN_KEY =
      Pattern.compile(
          "\\b(kind|services|include|image|groups|rules|panels|rows|receivers)[\"']? *:");
  private static final String TEMPLATE =
      "an unrendered Helm template; run helm template CHART > manifests.yaml and pass that file";

  private final Notes notes;
  private final Documents documents = new Documents();
  private final List<Platform> platforms =
      Plugins.of(InitSupport.class).stream().flatMap(each -> each.platform().stream()).toList();
  private final List<SourceFile> composeFiles = new ArrayList<>();
  private final List<RuleGroup> groups = new ArrayList<>();
  private final List<RuleGroup> queries = new ArrayList<>();
  private final List<String> routingFiles = new ArrayList<>();
  private final List<String> templates = new ArrayList<>();
  private final Map<String, Integer> counts = new LinkedHashMap<>();
  private @Nullable Platform platform;

  public Inputs(Notes notes) {
    this.notes = notes;
  }

  /** A quick test that saves parsing the unrelated files of a repository. */
  public static boolean mayBeKnown(SourceFile file) {
    return !file.name().endsWith(".txt") && KNOWN_KEY.matcher(file.text()).find();
  }

  /** Adds a file that the user has named, which must be valid and of a known kind. */
  public void add(SourceFile file) throws BadFileException {
    if (isTemplate(file)) {
      throw new InitException(file.name() + ": " + TEMPLATE);
    }
    if (isCompose(file)) {
      addCompose(file);
    } else if (!addDocuments(file)) {
      documents.throwIfInvalid();
      if (Routing.isConfiguration(file.text())) {
        Routing.read(file.name(), file.text()); // reports why it is invalid
      }
      throw new InitException(
          file.name()
              + ": unknown kind of input; expected manifests, a Compose file, rules, an"
              + " Alertmanager configuration, a Grafana dashboard or metrics");
    }
  }

  /** Adds the files of a directory, and returns whether any is of a known kind. */
  public boolean addAll(List<SourceFile> files) {
    List<SourceFile> compose = new ArrayList<>();
    boolean isAnyKnown = false;
    for (SourceFile file : files) {
      if (isTemplate(file)) {
        templates.add(file.name() + ": " + TEMPLATE);
        notes.omit("Unrendered Helm templates; pass the output of helm template", file.name());
      } else if (isCompose(file) && !file.name().matches(".*values[^/\\\\]*")) {
        compose.add(file);
      } else {
        isAnyKnown |= addIfValid(file);
      }
    }
    composeProject(compose).forEach(this::addCompose);
    return isAnyKnown || !compose.isEmpty() || !templates.isEmpty();
  }

  private boolean addIfValid(SourceFile file) {
    boolean isKnown = false;
    try {
      isKnown = addDocuments(file);
    } catch (BadFileException e) {
      notes.omit("Invalid rule files; see skew check", file.name());
    }
    documents.takeProblems(file).stream()
        .limit(1)
        .forEach(each -> notes.omit("Invalid files", file.name() + ":" + each.line()));
    return isKnown;
  }

  /** Those in the top directory that has any, starting with the one that Compose reads first. */
  private List<SourceFile> composeProject(List<SourceFile> found) {
    List<SourceFile> sorted =
        found.stream()
            .sorted(
                Comparator.comparing(
                        (SourceFile each) -> !COMPOSE_NAME.matcher(each.name()).matches())
                    .thenComparing(each -> each.name().split("[/\\\\]", -1).length)
                    .thenComparing(each -> !each.name().matches(".*compose\\.ya?ml"))
                    .thenComparing(each -> -mostServices(each)))
            .toList();
    List<SourceFile> project = new ArrayList<>();
    for (SourceFile file : sorted) {
      if (project.isEmpty()
          || (directory(file).equals(directory(project.get(0)))
              && COMPOSE_NAME.matcher(file.name()).matches())) {
        project.add(file);
      } else {
        notes.omit("Other Compose files, unless the project includes them", file.name());
      }
    }
    if (project.size() > 1) {
      project.forEach(
          each -> notes.assume("One Compose project, merged in this order", each.name()));
    }
    return project;
  }

  /** Of several projects, the one with the most services is the whole system. */
  private int mostServices(SourceFile file) {
    return file.name().matches(".*compose\\.ya?ml")
        ? documents.of(file).stream().mapToInt(ComposeProject::size).sum()
        : 0;
  }

  private static String directory(SourceFile file) {
    return file.name().replaceFirst("[^/\\\\]*$", "");
  }

  /** Helm marks each document that it renders. */
  private static boolean isTemplate(SourceFile file) {
    return HelmTemplate.isIn(file.text()) && !file.text().contains("# Source: ");
  }

  private boolean isCompose(SourceFile file) {
    return documents.of(file).stream().anyMatch(ComposeProject::isCompose)
        || (COMPOSE_NAME.matcher(file.name()).matches()
            && file.text()
                .lines()
                .allMatch(line -> line.matches("\\s*(#.*)?|(services|version):.*")));
  }

  private void addCompose(SourceFile file) {
    composeFiles.add(file);
    count("Compose file");
  }

  private boolean addDocuments(SourceFile file) throws BadFileException {
    Set<String> kinds = new TreeSet<>();
    boolean isRuleFile = false;
    for (YamlValue document : documents.of(file)) {
      for (YamlValue dashboard : Dashboards.in(document)) {
        queries.add(Dashboards.read(file.name(), dashboard, notes));
        kinds.add("dashboard");
      }
      boolean hasRules = !RuleDocument.in(document).isEmpty();
      if (hasRules) {
        isRuleFile = true;
        kinds.add("rule file");
      }
      for (Platform each : platforms) {
        if ((platform == null || platform == each) && each.accept(document)) {
          platform = each;
          kinds.add(hasRules ? "rule file" : "manifest file");
        }
      }
    }
    if (isRuleFile) {
      groups.addAll(
          RuleFile.read(file.name(), file.text(), MonitoringProfile.DEFAULT.dialect()).groups());
    }
    if (hasValidRouting(file)) {
      routingFiles.add(file.name());
      kinds.add("Alertmanager configuration");
    }
    kinds.forEach(this::count);
    return !kinds.isEmpty();
  }

  private boolean hasValidRouting(SourceFile file) {
    if (!Routing.isConfiguration(file.text())) {
      return false;
    }
    try {
      Routing.read(file.name(), file.text());
      return true;
    } catch (BadFileException e) {
      // The OpenTelemetry Collector has receivers too, but no route.
      if (file.text().contains("route:")) {
        notes.omit("Invalid Alertmanager configurations; see skew check", file.name());
      }
      return false;
    }
  }

  /** Counts an input for the summary. */
  public void count(String kind) {
    counts.merge(kind, 1, Integer::sum);
  }

  /** What has been read, such as {@code 2 Compose files, 1 dashboard}. */
  public String summary() {
    return counts.entrySet().stream()
        .map(each -> Sentences.count(each.getValue(), each.getKey()))
        .collect(Collectors.joining(", "));
  }

  /** The components of the manifests, completed by those of the Compose files. */
  public Inventory inventory() {
    Inventory inventory = new Inventory();
    platform().ifPresent(each -> each.describe(inventory, notes));
    if (!composeFiles.isEmpty()) {
      ComposeProject.describe(composeFiles, documents, inventory, notes);
    }
    throwIfInvalid();
    if (inventory.components().isEmpty() && groups.isEmpty() && !templates.isEmpty()) {
      throw new InitException(templates.get(0));
    }
    return inventory;
  }

  /** Throws if a reader has rejected a value. */
  public void throwIfInvalid() {
    documents.throwIfInvalid();
  }

  public Optional<Platform> platform() {
    return Optional.ofNullable(platform);
  }

  /** The rules, followed by the queries of dashboards. */
  public List<RuleGroup> rules() {
    return Stream.concat(groups.stream(), queries.stream()).toList();
  }

  /** The names of the files that have a valid Alertmanager configuration. */
  public List<String> routingFiles() {
    return List.copyOf(routingFiles);
  }

  /** The names of the files that have rules. */
  public List<String> ruleFiles() {
    return groups.stream().map(RuleGroup::file).distinct().toList();
  }
}
