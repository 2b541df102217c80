package dev.skew.monitoring.repository;

import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.files.LeftOut;
import dev.skew.observe.pager.RoutingDocument;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.InputFiles;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;

/** Parses the files that concern monitoring or deployment, and the files inside them. */
final class RepositoryReader {
  private static final int MAX_NESTING = 3;

  private final NavigableMap<String, RepositoryFile> files = new TreeMap<>();
  private final List<ConfigFile> documents = new ArrayList<>();
  private final List<Manifest> manifests = new ArrayList<>();

  private final List<UnreadFile> unread = new ArrayList<>();
  private final List<String> skipped = new ArrayList<>();
  private final AnsibleRoles roles = new AnsibleRoles();
  private final AnsibleVariables variables = new AnsibleVariables(files.values());
  private long characters;
  private int nesting;

  private record Text(RepositoryFile file, String content, Set<Subject> subjects) {
    boolean deploysOrScrapes() {
      return subjects.contains(Subject.DEPLOYMENT)
          || subjects.contains(Subject.OPERATED_SERVER)
          || content.contains("scrape_config");
    }

    boolean isAboutMonitoring() {
      return subjects.stream().anyMatch(each -> each != Subject.DEPLOYMENT);
    }
  }

  Repository read(List<RepositoryFile> given) {
    given.forEach(file -> files.putIfAbsent(file.name(), file));
    List<Text> texts =
        files.values().stream()
            .filter(file -> !file.isScript())
            .flatMap(file -> open(file).stream())
            .toList();
    boolean hasOwnRules =
        texts.stream()
            .anyMatch(text -> !text.file.isAuxiliary() && text.subjects.contains(Subject.RULES));
    List<Text> configurations =
        texts.stream()
            .filter(text -> !text.file.isAuxiliary() && text.subjects.contains(Subject.PROMETHEUS))
            .toList();
    // In a directory of rules, a subdirectory such as ci or vendor names a subject or a source.
    boolean isRepository =
        texts.stream().anyMatch(text -> !text.file.isAuxiliary() && text.deploysOrScrapes());
    for (Text text : texts) {
      String name = text.file.name();
      boolean isSpare =
          (isRepository || !text.subjects.contains(Subject.RULES))
              ? text.file.isAuxiliary()
              : LeftOut.isSpareCopy(text.file.path());
      if (hasOwnRules && isSpare && !isInListedDirectory(text, configurations)) {
        if (!LeftOut.isExampleOverride(name)) {
          files.remove(name);
        }
        if (text.isAboutMonitoring()) {
          skipped.add(name);
        }
      } else if (isChartTemplate(name) && text.content.contains("{{")) {
        unread.add(
            new UnreadFile(
                Origin.stated(name, 1),
                text.subjects,
                UnreadFile.Cause.TEMPLATE,
                "it is a template of a Helm chart"));
      } else {
        addFile(text);
      }
    }
    roles.expand(documents);
    return new Repository(files, documents, manifests, unread, skipped);
  }

  Repository readAll(List<RepositoryFile> given) {
    given.forEach(file -> files.putIfAbsent(file.name(), file));
    files.forEach((name, file) -> documentsOf(name, file.content().get()).forEach(this::add));
    return new Repository(files, documents, manifests, unread, skipped);
  }

  private void addFile(Text text) {
    String name = text.file.name();
    boolean hasRoleVariables = AnsibleRoles.hasVariables(text.content);
    String content = variables.fillTemplate(text.content, name);
    for (ConfigFile document :
        parse(name, content, text.subjects, line -> Origin.stated(name, line))) {
      add(document);
      documents.addAll(AnsibleRoles.wholeFilesIn(document));
      if (hasRoleVariables) {
        roles.collect(document);
      }
    }
  }

  static List<ConfigFile> documentsOf(String name, String text) {
    return new RepositoryReader()
        .parse(name, text, Subject.of(text), line -> Origin.stated(name, line));
  }

  static List<ConfigFile> documentsIn(ConfigFile holder, String text) {
    return new RepositoryReader().parseEmbedded(holder.id(), holder, text);
  }

  /** Whether {@code rule_files} may name the directory of some rules, such as {@code vendor}. */
  private static boolean isInListedDirectory(Text rules, List<Text> configurations) {
    String directory = FileNames.last(FileNames.resolve(rules.file.name(), ".")) + "/";
    return rules.subjects.contains(Subject.RULES)
        && LeftOut.isAuxiliary(directory)
        && configurations.stream()
            .anyMatch(
                each -> each.content.contains(directory + "*") || each.content.contains("/*/"));
  }

  private Optional<Text> open(RepositoryFile file) {
    String content;
    try {
      content = file.content().get();
    } catch (BadInputException e) {
      // Large and binary files with this extension are data.
      if (!file.name().endsWith(".json")) {
        unread.add(UnreadableFiles.describe(file, String.join("; ", e.problems())));
      }
      return Optional.empty();
    }
    boolean isData =
        file.name().endsWith(".json")
            && !content.contains("\"apiVersion\"")
            && !content.contains("\"groups\"")
            && !content.contains("\"receivers\"")
            && !content.contains("\"scrape_configs\"");
    Set<Subject> subjects = isData ? Set.of() : Subject.of(content);
    if (subjects.isEmpty() && (isData || !AnsibleRoles.hasVariables(content))) {
      return Optional.empty();
    }
    characters += content.length();
    if (characters > InputFiles.MAX_TOTAL_CHARACTERS) {
      throw new BadInputException(
          "%s: the configuration files exceed %d characters in total; name only the directories that deploy and monitor your system"
              .formatted(file.name(), InputFiles.MAX_TOTAL_CHARACTERS));
    }
    return Optional.of(new Text(file, content, subjects));
  }

  private boolean isChartTemplate(String name) {
    return FileNames.chartOf(name).filter(files::containsKey).isPresent();
  }

  private List<ConfigFile> parse(
      String id, String text, Set<Subject> subjects, IntFunction<Origin> lines) {
    ParsedText parsed = ParsedText.of(id, text, subjects, lines);
    parsed.failure().ifPresent(unread::add);
    return parsed.documents();
  }

  private void add(ConfigFile document) {
    String kind = document.text("kind");
    if (kind.endsWith("List")) {
      document.items("items").forEach(this::add);
    } else if (!kind.isEmpty()) {
      addManifest(new Manifest(document));
    } else {
      documents.add(document);

      if (document.has("services")) {
        document
            .entries("configs")
            .forEach((name, config) -> addInlineConfig(Mount.inlineConfig(document, name), config));
      }
    }
  }

  /** Compose reads two dollar signs as one. */
  private void addInlineConfig(String id, ConfigFile config) {
    config
        .part("content")
        .ifPresent(content -> addEmbedded(id, content, content.text().replace("$$", "$")));
  }

  private void addManifest(Manifest manifest) {
    manifests.add(manifest);
    ConfigFile file = manifest.file();
    String volume = Mount.volume(manifest.name()) + "/";
    switch (manifest.kind()) {
      case "ConfigMap" ->
          file.entries("data")
              .forEach((key, entry) -> addEmbedded(volume + key, entry, entry.text()));
      case "Secret" -> {
        file.entries("stringData")
            .forEach((key, entry) -> addEmbedded(volume + key, entry, entry.text()));
        file.entries("data")
            .forEach(
                (key, entry) ->
                    addEmbedded(
                        volume + key,
                        entry,
                        RoutingDocument.decodeSecret(entry.text()).orElse("")));
      }

      default -> {}
    }
  }

  private void addEmbedded(String id, ConfigFile holder, String text) {
    boolean isOtherFormat = id.matches(".*\\.(sh|py|md|txt|json|conf|alloy|river)");
    if (nesting < MAX_NESTING
        && !isOtherFormat
        && Subject.of(text).stream().anyMatch(each -> each != Subject.DEPLOYMENT)) {
      nesting++;
      parseEmbedded(id, holder, text).forEach(this::add);
      nesting--;
    }
  }

  /** Only a literal block has the same lines as the file around it. */
  private List<ConfigFile> parseEmbedded(String id, ConfigFile holder, String text) {
    int start = holder.root().line();
    boolean keepsLines =
        holder.root().source().startsWith("|")
            && holder.text().lines().count() == text.lines().count();
    return parse(
        id,
        text,
        Subject.of(text),
        line -> holder.lines().apply(keepsLines ? start + line : start));
  }
}
