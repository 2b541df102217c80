package dev.skew.setup.read;

import dev.skew.kernel.text.Listing;
import dev.skew.kernel.text.YamlValue;
import dev.skew.observe.pager.Routing;
import dev.skew.rehearse.init.Notes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the deployments among the files of directories, and chooses the files of one. */
final class Deployments {

  /** An unrendered chart counts as more applications than any plain manifests. */
  private static final int CHART_SIZE = 1_000;

  private static final Pattern AUXILIARY =
      Pattern.compile(
          "(?i)(?<![^/])(_*(tests?|testdata|testing|fixtures?|e2e|ci|examples?|samples?|docs?|hack"
              + "|vendor|third.party|(integration|e2e|load|smoke).tests?)_*)/");
  private static final Pattern WORKLOAD =
      Pattern.compile("(?m)^kind: *[\"']?(Deployment|StatefulSet|Rollout|HelmRelease)\\b");

  /**
   * A chart, a kustomization, or the manifests of one directory and environment.
   *
   * @param files the values of a chart, or else the manifests
   */
  private record Part(SourceFile file, String environment, List<SourceFile> files) {}

  /** The chosen files, except those of Compose. */
  final List<SourceFile> files = new ArrayList<>();

  final List<SourceFile> compose = new ArrayList<>();
  String environment = Environments.DEFAULT;

  private final Documents documents;
  private final Environments environments;
  private final Unread unread;
  private final @Nullable Renderer renderer;
  private final Notes notes;
  private final Map<String, SourceFile> charts = new TreeMap<>();
  private final List<Part> parts = new ArrayList<>();
  private final List<String> read = new ArrayList<>();
  private final List<String> others = new ArrayList<>();
  private final List<String> orphans = new ArrayList<>();
  private final Set<String> taken = new HashSet<>();

  Deployments(
      Documents documents,
      Environments environments,
      Unread unread,
      @Nullable Renderer renderer,
      Notes notes) {
    this.documents = documents;
    this.environments = environments;
    this.unread = unread;
    this.renderer = renderer;
    this.notes = notes;
  }

  static String listing(List<String> first, List<String> second) {
    return Listing.of(Stream.concat(first.stream(), second.stream()).distinct().toList(), 5);
  }

  /**
   * Chooses the files.
   *
   * @param named the objects in the files that the user has named, which are read in any case
   */
  void choose(List<SourceFile> all, List<YamlValue> named) {
    taken.addAll(Manifests.applications(named));
    List<SourceFile> rest = withoutAuxiliary(all);
    findCharts(rest);
    findKustomizations(rest);
    List<SourceFile> found = rest.stream().filter(documents::isCompose).toList();
    rest.removeAll(found);
    Map<String, Part> groups = new LinkedHashMap<>();
    for (SourceFile file : rest) {
      String own = environments.of(file.path());
      groups
          .computeIfAbsent(directory(file) + own, key -> new Part(file, own, new ArrayList<>()))
          .files
          .add(file);
    }
    parts.addAll(groups.values());
    Map<String, Integer> sizes = sizes();
    // Files that name no environment can be only what the environments share.
    int largest = sizes.values().stream().max(Integer::compare).orElse(0);
    sizes.computeIfPresent(Environments.DEFAULT, (key, size) -> size < largest ? null : size);
    environment = sizes.keySet().stream().min(environments.order()).orElse(environment);
    ComposeFiles projects = new ComposeFiles(documents, environments);
    Optional<SourceFile> best = projects.best(found);
    best.ifPresent(each -> compose.addAll(projects.project(each)));
    String own = best.map(each -> environments.of(each.path())).orElse(environment);
    int rank = environments.rank(own);
    boolean isCompose =
        best.isPresent()
            && (sizes.isEmpty()
                || rank < Math.min(environments.rank(environment), 0)
                || (rank == 0 && environments.rank(environment) > 1));
    environment = isCompose ? own : environment;
    take(isCompose);
    for (String values : taken.isEmpty() && rank > 0 ? orphans : List.<String>of()) {
      unread.add(values, true, "values without a chart; add the chart to --from, and add --render");
    }
    List<String> names = new ArrayList<>(sizes.keySet());
    for (SourceFile file : found) {
      boolean isUsed =
          (isCompose || taken.isEmpty())
              && compose.stream().anyMatch(each -> each.name().equals(file.name()));
      (isUsed ? read : others).add(file.name());
      if (isCompose) {
        names.add(environments.of(file.path()));
      }
    }
    environments.report(listing(read, List.of()), environment, names, others, notes);
  }

  private List<SourceFile> withoutAuxiliary(List<SourceFile> all) {
    List<SourceFile> main = new ArrayList<>(all);
    main.removeIf(
        file ->
            AUXILIARY
                .matcher(file.path())
                .results()
                .anyMatch(each -> !environments.isWanted(each.group(1))));
    if (main.stream()
        .noneMatch(each -> isChart(each) || documents.isCompose(each) || deploys(each))) {
      return new ArrayList<>(all);
    }
    Set<SourceFile> kept = new HashSet<>(main); // never iterated
    all.stream()
        .filter(each -> !kept.contains(each))
        .map(each -> each.path().replaceFirst(AUXILIARY.pattern() + ".*", "$1"))
        .forEach(each -> notes.omit("Tests, examples and documentation", each));
    return main;
  }

  /**
   * Moves the files of charts to the parts. A directory that supplies a dependency is a library.
   */
  private void findCharts(List<SourceFile> rest) {
    List<SourceFile> found = rest.stream().filter(Deployments::isChart).toList();
    found.forEach(each -> charts.putIfAbsent(documents.text(each, "name"), each));
    List<SourceFile> roots = new ArrayList<>(found);
    for (SourceFile chart : found) {
      for (YamlValue each : documents.dependencies(chart)) {
        SourceFile library = charts.get(each.textAt("name"));
        if (library != null && library != chart) {
          roots.remove(library);
          found.stream()
              .filter(
                  other -> !root(other).equals(root(chart)) && root(other).equals(root(library)))
              .forEach(other -> rest.removeIf(file -> file.name().startsWith(directory(other))));
        }
      }
      String own = Pattern.quote(directory(chart)) + "(templates|charts|crds)/.*";
      rest.removeIf(file -> file.name().matches(own));
    }
    roots.removeIf(each -> !rest.contains(each) || documents.text(each, "type").equals("library"));
    List<SourceFile> values = rest.stream().filter(each -> isValues(each, found)).toList();
    rest.removeAll(values);
    rest.removeAll(found);
    values.stream()
        .filter(each -> found.isEmpty() && each.text().matches("(?s).*\\b(image|replicaCount):.*"))
        .filter(each -> each.path().matches(".*values.*") && Unread.canBeApplication(each.path()))
        .forEach(each -> orphans.add(each.name()));
    for (SourceFile chart : roots) {
      List<SourceFile> own = values.stream().filter(each -> belongs(each, chart, found)).toList();
      parts.add(new Part(chart, environments.of(chart.path()), own));
    }
  }

  private boolean isValues(SourceFile file, List<SourceFile> found) {
    return objects(List.of(file)).isEmpty()
        && !documents.hasRules(file)
        && !Routing.isConfiguration(file.text())
        && !file.path().matches("(?i).*(compose[^/]*|\\.json)")
        && (file.path().matches(".*values.*|(.*/)?env(ironment)?s?/.*")
            || (!environments.of(file.path()).equals(Environments.DEFAULT)
                && found.stream().anyMatch(each -> directory(each).equals(directory(file)))));
  }

  /** Values belong to the chart that holds them, else to the one that they name, else to all. */
  private boolean belongs(SourceFile values, SourceFile chart, List<SourceFile> all) {
    Optional<SourceFile> owner =
        all.stream()
            .filter(each -> values.name().startsWith(directory(each)))
            .max(Comparator.comparing(each -> each.name().length()))
            .or(
                () ->
                    all.stream()
                        .filter(each -> values.path().contains(documents.text(each, "name")))
                        .max(Comparator.comparing(each -> documents.text(each, "name").length())));
    return owner.orElse(chart) == chart
        && (!environments.of(values.path()).equals(Environments.DEFAULT)
            || values.path().matches(".*\\b(common|base|global|shared)\\b[^/]*"));
  }

  private void findKustomizations(List<SourceFile> rest) {
    Set<String> used = new HashSet<>();
    Set<String> directories = new HashSet<>();
    List<Part> found = new ArrayList<>();
    for (SourceFile file : rest.stream().filter(Kustomization::is).toList()) {
      Kustomization each = new Kustomization(file, documents);
      each.used.stream().filter(name -> !name.equals(file.name())).forEach(used::add);
      directories.add(directory(file));
      // A component is an option, which applies only where it is listed.
      if (!documents.text(file, "kind").equals("Component")) {
        found.add(new Part(file, environments.of(file.path()), each.resources));
      }
    }
    found.stream().filter(each -> !used.contains(each.file.name())).forEach(parts::add);
    rest.removeIf(
        each ->
            used.contains(each.name())
                || Kustomization.is(each)
                || (!directories.isEmpty() && each.path().matches("(.*/)?patches/.*"))
                || (directories.contains(directory(each))
                    && !objects(List.of(each)).isEmpty()
                    && !documents.hasRules(each)));
  }

  /** The number of applications in each environment that deploys anything. */
  private Map<String, Integer> sizes() {
    Map<String, Integer> sizes = new TreeMap<>();
    for (Part part : parts.stream().filter(this::deploys).toList()) {
      if (isChart(part.file)) {
        Stream.concat(Stream.of(part.file), part.files.stream())
            .map(each -> environments.of(each.path()))
            .distinct()
            .forEach(each -> sizes.merge(each, CHART_SIZE, Integer::sum));
      } else {
        sizes.merge(part.environment, applications(part).size(), Integer::sum);
      }
    }
    return sizes;
  }

  /** Reads the parts of the environment, except those that repeat most of an earlier one. */
  private void take(boolean isCompose) {
    boolean hasChoice = isCompose || parts.stream().anyMatch(this::deploys);
    Set<String> directories = new HashSet<>();
    parts.sort(
        Comparator.comparing((Part each) -> !isSpecific(each))
            .thenComparing(each -> !Kustomization.is(each.file) || each.file.path().contains("/"))
            .thenComparing(each -> -applications(each).size()));
    for (Part part : parts) {
      // The default deployment is the one that production's rules and settings are for.
      boolean isForDefault =
          environments.rank(environment) == 1 && environments.rank(part.environment) == 0;
      if (hasChoice && !isForDefault && !Environments.applies(part.environment, environment)) {
        if (deploys(part) || part.files.stream().anyMatch(documents::hasRules)) {
          notes.omit("The files of other environments", label(part));
        }
      } else if (deploys(part) && (isCompose || isRepeated(part) || isUnusedBase(part))) {
        others.add(label(part));
        boolean isShared = !isCompose && directories.contains(directory(part.file));
        part.files.stream()
            .filter(each -> isShared || (documents.hasRules(each) && !deploys(each)))
            .filter(
                each ->
                    Manifests.applications(objects(List.of(each))).stream()
                        .noneMatch(taken::contains))
            .forEach(this::takePlain);
      } else {
        int count = files.size();
        directories.add(directory(part.file));
        take(part);
        String prefix =
            isChart(part.file) ? "^" + Pattern.quote(documents.text(part.file, "name") + "-") : "";
        for (String name : Manifests.applications(objects(files.subList(count, files.size())))) {
          taken.addAll(List.of(name, name.replaceFirst(prefix, "")));
        }
      }
    }
  }

  private boolean isSpecific(Part part) {
    return !environment.equals(Environments.DEFAULT)
        && Stream.concat(Stream.of(part.file), part.files.stream())
            .anyMatch(each -> environments.of(each.path()).equals(environment));
  }

  /** Where overlays define the environment, a base that none includes is not a part of it. */
  private boolean isUnusedBase(Part part) {
    return Kustomization.is(part.file)
        && !isSpecific(part)
        && parts.stream()
            .anyMatch(
                each ->
                    Kustomization.is(each.file)
                        && isSpecific(each)
                        && !applications(each).isEmpty());
  }

  /** A chart repeats what its name, or the names of its templates, say. */
  private boolean isRepeated(Part part) {
    if (isChart(part.file)) {
      String name = documents.text(part.file, "name");
      Stream<String> forms = Stream.of("%s.yaml", "%s-deployment.yaml", "%s/deployment.yaml");
      List<String> paths = forms.map(each -> "templates/" + each).toList();
      long own =
          taken.stream()
              .filter(
                  each ->
                      each.startsWith(name + "-")
                          || paths.stream()
                              .anyMatch(
                                  path -> part.file.sibling(path.formatted(each)).isPresent()))
              .count();
      return taken.contains(name) || 2 * own > taken.size();
    }
    List<String> names = applications(part);
    return 2 * names.stream().filter(taken::contains).count() > names.size();
  }

  private void take(Part part) {
    SourceFile file = part.file;
    String label = label(part);
    if (deploys(part)) {
      read.add(label);
    }
    if (isChart(file)) {
      List<SourceFile> values =
          part.files.stream()
              .filter(each -> Environments.applies(environments.of(each.path()), environment))
              .sorted(
                  Comparator.comparing(
                      each -> environments.of(each.path()).replace(Environments.DEFAULT, "")))
              .toList();
      values.forEach(each -> read.add(each.name()));
      if (renderer != null) {
        files.add(new SourceFile.Rendered(label, renderer.chart(file, values, charts)));
        return;
      }
      String name = documents.text(file, "name");
      String options = values.stream().map(each -> " -f " + each.name()).reduce("", String::concat);
      String build =
          documents.dependencies(file).isEmpty() ? "" : "helm dependency build " + label + " && ";
      unread.add(
          "the chart " + label,
          Unread.canBeApplication(name),
          "add --render, or run %shelm template %s %s%s > manifests.yaml and add that file to --from"
              .formatted(build, name, label, options));
    } else if (Kustomization.is(file) && deploys(part)) {
      takeKustomization(part, label);
    } else {
      part.files.forEach(this::takePlain);
    }
  }

  private void takeKustomization(Part part, String label) {
    Kustomization all = new Kustomization(part.file, documents);
    String command = "kubectl kustomize %s > manifests.yaml and add that file to --from";
    if (!all.incomplete.isEmpty()) {
      unread.add(
          label,
          true,
          "%s needs charts, or remote or missing files, which Skew does not download; run %s"
              .formatted(all.incomplete.get(0), command.formatted("--enable-helm " + label)));
    } else if (objects(part.files).stream().flatMap(Manifests::images).findAny().isEmpty()) {
      part.files.forEach(this::takePlain);
    } else if (renderer != null) {
      files.add(new SourceFile.Rendered(label, renderer.kustomization(part.file)));
    } else if (all.isPlain) {
      notes.omit("The namespaces, images and labels that kustomizations set; add --render", label);
      part.files.forEach(this::takePlain);
    } else {
      unread.add(
          "the kustomization " + label,
          !applications(part).isEmpty(),
          "add --render, or run " + command.formatted(label));
    }
  }

  private void takePlain(SourceFile file) {
    if (isHelmfile(file)) {
      unread.add(
          file.name(), true, "run helmfile template > manifests.yaml and add that file to --from");
    } else if (Inputs.isTemplate(file) && deploys(file)) {
      unread.add(file.name(), true, Inputs.TEMPLATE);
    } else if (deploys(file) && documents.of(file).isEmpty()) {
      unread.add(
          file.name(), true, "it is a template or invalid; render it, or name it to see the error");
    } else if (Inputs.isTemplate(file)) {
      notes.omit("Unrendered Helm templates; pass the output of helm template", file.name());
    } else if (!files.contains(file)) {
      files.add(file);
    }
  }

  private boolean deploys(Part part) {
    return isChart(part.file)
        || part.files.stream().anyMatch(this::deploys)
        || (Kustomization.is(part.file)
            && !new Kustomization(part.file, documents).incomplete.isEmpty());
  }

  private boolean deploys(SourceFile file) {
    return isHelmfile(file)
        || WORKLOAD.matcher(file.text()).find()
        || objects(List.of(file)).stream()
            .anyMatch(
                each ->
                    Manifests.images(each).findAny().isPresent()
                        || each.at("spec", "destination", "namespace") != null);
  }

  private List<String> applications(Part part) {
    return Manifests.applications(objects(part.files));
  }

  private List<YamlValue> objects(List<SourceFile> some) {
    return some.stream()
        .flatMap(each -> documents.of(each).stream())
        .flatMap(Manifests::in)
        .toList();
  }

  static boolean isChart(SourceFile file) {
    return file.path().matches("(.*/)?Chart\\.yaml");
  }

  private static boolean isHelmfile(SourceFile file) {
    return file.path().matches("(.*/)?helmfile\\.yaml(\\.gotmpl)?");
  }

  private static String label(Part part) {
    boolean isOneFile = part.files.equals(List.of(part.file));
    String directory = directory(part.file).replaceFirst(".$", "");
    return isOneFile ? part.file.name() : directory.isEmpty() ? "." : directory;
  }

  private static String directory(SourceFile file) {
    return file.name().replaceFirst("[^/\\\\]*$", "");
  }

  /** The directory that was searched. */
  private static String root(SourceFile file) {
    return file.name().substring(0, Math.max(0, file.name().length() - file.path().length()));
  }
}
