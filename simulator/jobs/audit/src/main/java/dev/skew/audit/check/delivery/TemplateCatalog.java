package dev.skew.audit.check.delivery;

import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.DataObject;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.monitoring.repository.Generator;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.repository.Release;
import dev.skew.monitoring.repository.Repository;
import dev.skew.monitoring.victoria.VictoriaStack;
import dev.skew.observe.pager.RoutingDocument;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The texts of a repository that can be template files of some Alertmanager. */
final class TemplateCatalog {
  private static final Pattern DEFINITION =
      Pattern.compile("\\b(?:define|block)\\s++\\\\?[\"`]([^\"`\\\\\\n]++)");

  private final Repository repository;
  private final List<TemplateText> texts = new ArrayList<>();
  private final Set<String> names = new HashSet<>(); // never iterated
  private boolean isSearched;

  TemplateCatalog(Repository repository) {
    this.repository = repository;
  }

  /** Most routings need no file, so the repository is searched only on demand. */
  private void search() {
    if (isSearched) {
      return;
    }
    isSearched = true;
    repository.files().keySet().forEach(name -> add(TemplateText.ofFile(name, contentOf(name))));
    repository.ofKind(DataObject.CONFIG_MAP, DataObject.SECRET).forEach(this::addEntries);
    repository.releases().forEach(this::addValues);
    for (Generator generator : Generator.in(repository)) {
      for (String key : generator.fileKeys()) {
        generator
            .fileAt(key)
            .ifPresent(
                file ->
                    add(
                        new TemplateText(
                            Repository.entryId(generator.name(), key),
                            contentOf(file),
                            TemplateText.ofFile(file, "").lines())));
      }
    }
  }

  List<TemplateText> texts() {
    search();
    return texts;
  }

  /**
   * Whether any text, readable or not, seems to define a template. A file is one of its own name.
   */
  boolean mayDefine(String name) {
    search();
    return names.contains(name) || VictoriaStack.definesTemplate(name, repository);
  }

  static boolean hasDefinitions(TemplateText text) {
    return DEFINITION.matcher(text.text()).find();
  }

  private String contentOf(String file) {
    return String.join("\n", repository.linesOf(file));
  }

  private void addEntries(Manifest object) {
    boolean isEncoded = object.kind().equals(DataObject.SECRET);
    for (String section : List.of("data", "stringData")) {
      object
          .file()
          .entries(section)
          .forEach(
              (key, value) -> {
                String id = Repository.entryId(object.name(), key);
                add(
                    isEncoded && section.equals("data")
                        ? new TemplateText(
                            id,
                            RoutingDocument.decodeSecret(value.text()).orElse(""),
                            line -> value.origin())
                        : TemplateText.ofValue(id, value));
              });
    }
  }

  /** The charts of Alertmanager write each entry of such a map to a file. */
  private void addValues(Release release) {
    if (release.chart().equals(Release.STACK)) {
      return; // its rendered Secret has them
    }
    ConfigFile values = release.values();
    Stream.of(values, values.section("alertmanager"))
        .flatMap(each -> Stream.of(each.entries("templates"), each.entries("templateFiles")))
        .forEach(
            files ->
                files.forEach(
                    (key, value) ->
                        add(
                            TemplateText.ofValue(
                                Repository.entryId(release.chart(), key), value))));
  }

  private void add(TemplateText text) {
    names.add(FileNames.last(text.id()));
    if (text.text().contains("{{")) {
      texts.add(text);
      DEFINITION.matcher(text.text()).results().forEach(each -> names.add(each.group(1)));
    }
  }
}
