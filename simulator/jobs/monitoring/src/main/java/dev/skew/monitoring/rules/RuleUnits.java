package dev.skew.monitoring.rules;

import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.repository.Repository;
import dev.skew.monitoring.repository.Subject;
import dev.skew.monitoring.repository.UnreadFile;
import dev.skew.observe.alert.RuleDocument;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the rules of a repository. */
public final class RuleUnits {
  private final List<RuleUnit> units = new ArrayList<>();
  private final List<UnreadFile> unread;
  private final Set<Place> seen = new HashSet<>(); // never iterated
  private final Map<String, List<ConfigFile>> parsed = new HashMap<>(); // never iterated

  /** Where the rules of files and resources are written, which can be in values or a patch. */
  private final Set<Origin> placedRules = new HashSet<>(); // never iterated

  private record Place(Origin origin, String path, List<String> groups) {
    static Place of(ConfigFile value) {
      return new Place(
          value.origin(),
          value.root().path(),
          value.items("groups").stream().map(each -> each.text("name")).toList());
    }
  }

  /** Rules in a form that cannot be read are added to {@code unread}. */
  public RuleUnits(List<UnreadFile> unread) {
    this.unread = unread;
  }

  public List<RuleUnit> in(Repository repository) {
    List<ConfigFile> others = new ArrayList<>();
    for (Manifest object : repository.manifests()) {
      boolean holdsFiles =
          List.of("ConfigMap", "Secret", "CustomResourceDefinition").contains(object.kind());
      if (!holdsFiles && !add(asWritten(object.source(), repository), Optional.of(object))) {
        others.add(object.source());
      }
    }
    // A file that a chart wraps in a resource has been read as that.
    for (ConfigFile document : repository.documents()) {
      if (!add(asWritten(document, repository), Optional.empty())) {
        others.add(document);
      }
    }
    units.forEach(unit -> unit.allRules().forEach(rule -> placedRules.add(unit.originOf(rule))));
    others.forEach(this::addValues);
    units.sort(Comparator.comparing(each -> each.file().origin()));
    return units;
  }

  /** Returns whether the file has the form of a rule file or of a resource with rules. */
  private boolean add(ConfigFile file, Optional<Manifest> resource) {
    List<RuleDocument> documents =
        file.subjects().contains(Subject.RULES) ? RuleDocument.in(file.root()) : List.of();
    if (!documents.isEmpty() && isNew(file)) {
      for (RuleDocument found : documents) {
        RuleDocument document =
            new RuleDocument(found.body(), resource.map(Manifest::kind).orElse(found.kind()));
        RuleUnit.Form usual = resource.isPresent() ? RuleUnit.Form.RESOURCE : RuleUnit.Form.FILE;
        RuleUnit unit =
            RuleUnit.read(
                document.isForPrometheus() ? usual : RuleUnit.Form.FOREIGN, file, document);
        units.add(resource.map(unit::in).orElse(unit));
      }
    }
    return !documents.isEmpty();
  }

  /**
   * The values of a release that Kustomize has changed are a copy, in which no rule can be edited.
   */
  private ConfigFile asWritten(ConfigFile value, Repository repository) {
    if (!value.root().path().startsWith("spec.") || !value.subjects().contains(Subject.RULES)) {
      return value;
    }
    Place place = Place.of(value);
    return parsed.computeIfAbsent(place.origin.source(), repository::parse).stream()
        .flatMap(each -> valuesAt(place.path, each))
        .filter(each -> Place.of(each).equals(place))
        .findFirst()
        .map(
            each ->
                new ConfigFile(
                    value.id(),
                    each.root(),
                    each.problems(),
                    each.lines(),
                    each.subjects(),
                    each.isTemplate()))
        .orElse(value);
  }

  private static Stream<ConfigFile> valuesAt(String path, ConfigFile value) {
    return value.root().path().equals(path)
        ? Stream.of(value)
        : Stream.concat(value.entries().values().stream(), value.items().stream())
            .filter(each -> path.startsWith(each.root().path()))
            .flatMap(each -> valuesAt(path, each));
  }

  /** Several releases can share the same values. */
  private boolean isNew(ConfigFile file) {
    return seen.add(Place.of(file));
  }

  private void addValues(ConfigFile file) {
    if (file.subjects().contains(Subject.RULES) && isNew(file)) {
      List<Origin> loose = new ArrayList<>();
      // The files inside a Compose file are documents of their own.
      file.entries()
          .forEach(
              (key, value) -> {
                if (!key.equals("configs")) {
                  search(value, loose);
                }
              });
      file.items().forEach(each -> search(each, loose));
      loose.stream()
          .limit(1)
          .forEach(
              first ->
                  unread.add(
                      new UnreadFile(
                          first,
                          Set.of(Subject.RULES),
                          UnreadFile.Cause.TEMPLATE,
                          "its rules are values for a template")));
    }
  }

  private static RuleUnit ofValues(ConfigFile value) {
    RuleDocument document = new RuleDocument(value.root(), "");
    return RuleUnit.read(
        document.isForPrometheus() ? RuleUnit.Form.VALUES : RuleUnit.Form.FOREIGN, value, document);
  }

  /** Reads the groups at any depth, and collects the places of rules that are in none. */
  private void search(ConfigFile value, List<Origin> loose) {
    if (seen.contains(Place.of(value))) {
      return;
    }
    Optional<ConfigFile> list = GroupLists.asRuleFile(value);
    if (list.isPresent()) {
      list.filter(this::isNew).ifPresent(this::addUnlessPlaced);
    } else if (hasGroups(value)) {
      addUnlessPlaced(value);
    } else if (value.has("alert") && value.has("expr")) {
      loose.add(value.origin());
    } else if (RuleDocument.resemblesRules(value.text())) {
      searchText(value, loose);
    } else {
      value.entries().values().forEach(each -> search(each, loose));
      value.items().forEach(each -> search(each, loose));
    }
  }

  private static boolean hasGroups(ConfigFile value) {
    return value.items("groups").stream().anyMatch(group -> group.has("rules"));
  }

  /** A variable or a value can hold a whole file, or further values, as a text. */
  private void searchText(ConfigFile value, List<Origin> loose) {
    List<ConfigFile> documents =
        Repository.parse(value, value.text()).stream()
            .filter(each -> !each.root().isScalar())
            .toList();
    if (documents.isEmpty()) {
      loose.add(value.origin());
    }
    documents.forEach(each -> search(each, loose));
  }

  private void addUnlessPlaced(ConfigFile value) {
    RuleUnit unit = ofValues(value);
    if (unit.allRules().stream().map(unit::originOf).noneMatch(placedRules::contains)) {
      units.add(unit);
    }
  }
}
