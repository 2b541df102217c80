package dev.skew.setup.read;

import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.files.LeftOut;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.rehearse.init.Notes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The files found in all searched directories, sorted by what deploys them.
 *
 * @param valuesWithoutChart the values of an application whose chart is elsewhere
 */
record Repository(
    List<Part> parts,
    List<SourceFile> composeFiles,
    Charts charts,
    List<SourceFile> valuesWithoutChart) {

  static Repository of(
      List<SourceFile> files,
      Wiring monitoring,
      Documents documents,
      Environments environments,
      Notes notes) {
    Sorter sorter = new Sorter(files, documents, environments);
    sorter.dropAuxiliaryFiles(monitoring, notes);
    return sorter.sort();
  }

  /** The paths by which a user can choose among them. */
  List<String> deployments() {
    return Stream.concat(
            parts.stream().filter(Part::deploys).map(part -> Rivals.spelled(part.directory())),
            composeFiles.stream().map(SourceFile::path))
        .toList();
  }

  /** Each step takes its files out of the unsorted ones, so that later steps do not see them. */
  private static final class Sorter {
    private final List<SourceFile> unsorted;
    private final Documents documents;
    private final Environments environments;

    Sorter(List<SourceFile> files, Documents documents, Environments environments) {
      this.unsorted = new ArrayList<>(files);
      this.documents = documents;
      this.environments = environments;
    }

    /**
     * Tests and examples are kept if nothing else deploys anything, except for the monitoring that
     * an audit skips.
     */
    void dropAuxiliaryFiles(Wiring monitoring, Notes notes) {
      boolean hasOtherDeployment =
          unsorted.stream()
              .filter(file -> !isAuxiliary(file))
              .anyMatch(
                  file ->
                      Charts.isChart(file) || documents.isCompose(file) || documents.deploys(file));
      Set<String> skipped = Set.copyOf(monitoring.repository().skipped());
      Set<String> withRules =
          monitoring.units().stream()
              .map(each -> each.file().origin().source())
              .collect(Collectors.toSet());
      // A file such as secret.example.yaml stays, because it shows the addresses of dependencies.
      Predicate<SourceFile> isUnused =
          file ->
              (hasOtherDeployment && !LeftOut.auxiliaryDirectories(file.path()).isEmpty())
                  || (skipped.contains(MonitoringSources.nameOf(file))
                      && !documents.isCompose(file)
                      && !documents.deploys(file));
      for (SourceFile file : take(each -> isAuxiliary(each) && isUnused.test(each))) {
        if (!withRules.contains(MonitoringSources.nameOf(file))) {
          notes.omit(
              "Tests, examples and documentation",
              LeftOut.auxiliaryDirectories(file.path()).stream().findFirst().orElse(file.path()));
        }
      }
    }

    /** A directory such as {@code test} is an environment if the user asks for that. */
    private boolean isAuxiliary(SourceFile file) {
      List<String> directories = LeftOut.auxiliaryDirectories(file.path());
      return directories.isEmpty()
          ? LeftOut.isAuxiliary(file.path())
          : directories.stream().anyMatch(each -> !environments.isWanted(FileNames.last(each)));
    }

    Repository sort() {
      Charts charts = new Charts(unsorted, documents, environments);
      for (String directory : charts.internalDirectories()) {
        unsorted.removeIf(file -> file.name().startsWith(directory));
      }
      List<SourceFile> deployedCharts = charts.roots().stream().filter(unsorted::contains).toList();
      List<SourceFile> values = take(charts::isValues);
      unsorted.removeIf(Charts::isChart);

      List<Part> parts = new ArrayList<>();
      for (SourceFile chart : deployedCharts) {
        List<SourceFile> own = values.stream().filter(each -> charts.areFor(each, chart)).toList();
        parts.add(part(Part.Kind.CHART, chart, own, /* deploys= */ true));
      }
      parts.addAll(takeKustomizations());
      List<SourceFile> composeFiles = take(documents::isCompose);
      parts.addAll(plainParts());
      environments.learn(parts);
      parts.replaceAll(each -> part(each.kind(), each.file(), each.files(), each.deploys()));
      return new Repository(
          parts, composeFiles, charts, values.stream().filter(charts::lacksChartFor).toList());
    }

    /**
     * The kustomizations that no other one includes. A component applies only where it is listed.
     */
    private List<Part> takeKustomizations() {
      Set<String> included = new HashSet<>();
      Set<String> directories = new HashSet<>();
      List<Part> parts = new ArrayList<>();
      for (SourceFile file : take(Kustomization::is)) {
        Kustomization each = new Kustomization(file, documents);
        each.includedNames().stream()
            .filter(name -> !name.equals(file.name()))
            .forEach(included::add);
        directories.add(file.directory());
        if (!documents.text(file, "kind").equals("Component")) {
          boolean isPartlyRead =
              each.incompleteFile().isPresent() || each.invalidFile().isPresent();
          boolean deploys = anyDeploys(each.resources()) || isPartlyRead;
          parts.add(part(Part.Kind.KUSTOMIZATION, file, each.resources(), deploys));
        }
      }
      parts.removeIf(part -> included.contains(part.file().name()));
      unsorted.removeIf(file -> included.contains(file.name()) || isUnlisted(file, directories));
      return parts;
    }

    /** Patches, and the manifests beside a kustomization, are not deployed unless it lists them. */
    private boolean isUnlisted(SourceFile file, Set<String> kustomizedDirectories) {
      boolean isPatch = !kustomizedDirectories.isEmpty() && file.path().matches("(.*/)?patches/.*");
      boolean isManifest = !documents.objects(List.of(file)).isEmpty() && !documents.hasRules(file);
      return isPatch || (isManifest && kustomizedDirectories.contains(file.directory()));
    }

    private List<Part> plainParts() {
      record Place(String directory, String environment) {}
      Map<Place, List<SourceFile>> groups = new LinkedHashMap<>();
      for (SourceFile file : unsorted) {
        Place place = new Place(file.directory(), environments.of(file.path()));
        groups.computeIfAbsent(place, key -> new ArrayList<>()).add(file);
      }
      return groups.values().stream()
          .map(files -> part(Part.Kind.PLAIN, files.get(0), files, anyDeploys(files)))
          .toList();
    }

    private Part part(Part.Kind kind, SourceFile file, List<SourceFile> files, boolean deploys) {
      return new Part(
          kind, file, environments.of(file.path()), files, documents.applications(files), deploys);
    }

    private boolean anyDeploys(List<SourceFile> files) {
      return files.stream().anyMatch(documents::deploys);
    }

    private List<SourceFile> take(Predicate<SourceFile> filter) {
      List<SourceFile> taken = unsorted.stream().filter(filter).toList();
      unsorted.removeAll(Set.copyOf(taken));
      return taken;
    }
  }
}
