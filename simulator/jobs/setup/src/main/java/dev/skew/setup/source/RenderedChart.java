package dev.skew.setup.source;

import dev.skew.monitoring.repository.RepositoryFile;
import dev.skew.rehearse.init.InitException;
import dev.skew.rehearse.init.Notes;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.InputFiles;
import dev.skew.setup.read.Documents;
import dev.skew.setup.read.Renderer;
import dev.skew.setup.read.SourceFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The manifests of a local Helm chart.
 *
 * @param directory the directory of the chart, up to and including the last separator
 * @param problems why Helm could not render it, in which case the manifests are empty
 */
public record RenderedChart(String directory, SourceFile manifests, List<String> problems) {

  /**
   * Renders the charts among some files, except libraries and those inside another.
   *
   * @throws BadInputException if there are charts, and none can be rendered
   */
  public static List<RenderedChart> among(List<String> fileNames, Rendering rendering) {
    Documents documents = new Documents();
    List<SourceFile> charts =
        fileNames.stream()
            .filter(name -> Path.of(name).endsWith("Chart.yaml"))
            .distinct()
            .<SourceFile>map(ChartFile::new)
            .toList();
    Map<String, SourceFile> byName = new TreeMap<>();
    charts.forEach(each -> byName.putIfAbsent(documents.text(each, "name"), each));
    Renderer renderer = rendering.renderer(new Notes());
    List<RenderedChart> rendered =
        charts.stream()
            .filter(each -> !documents.text(each, "type").equals("library"))
            .filter(
                each ->
                    charts.stream()
                        .noneMatch(outer -> each.name().startsWith(outer.directory() + "charts/")))
            .map(each -> of(each, renderer, byName))
            .toList();
    if (!rendered.isEmpty() && rendered.stream().allMatch(RenderedChart::hasFailed)) {
      throw new BadInputException(rendered.get(0).problems);
    }
    return rendered;
  }

  private static RenderedChart of(
      SourceFile chart, Renderer renderer, Map<String, SourceFile> byName) {
    try {
      String text = renderer.chart(chart, List.of(), byName);
      return new RenderedChart(
          chart.directory(), new SourceFile.Rendered(chart.name(), text), List.of());
    } catch (InitException e) {
      return new RenderedChart(
          chart.directory(), new SourceFile.Rendered(chart.name(), ""), e.problems());
    }
  }

  /** Renders the charts among the files of a repository, without its tests and examples. */
  public static List<RenderedChart> in(List<RepositoryFile> files, Rendering rendering) {
    return among(
        files.stream().filter(each -> !each.isAuxiliary()).map(RepositoryFile::name).toList(),
        rendering);
  }

  /**
   * The files with the manifests of each chart in place of its templates and values. A chart that
   * has failed keeps those, and its manifests are a file that cannot be read.
   */
  public static List<RepositoryFile> substitute(
      List<RenderedChart> charts, List<RepositoryFile> files) {
    List<RepositoryFile> result = new ArrayList<>(files);
    for (RenderedChart chart : charts) {
      result.removeIf(each -> chart.replaces(each.name()));
      result.add(new RepositoryFile(chart.manifests.name(), "", chart::text));
    }
    return result;
  }

  /** Whether the manifests take the place of a file. */
  public boolean replaces(String fileName) {
    return !hasFailed()
        && Stream.of("templates/", "charts/", "files/", "values")
            .anyMatch(start -> fileName.startsWith(directory + start));
  }

  private boolean hasFailed() {
    return !problems.isEmpty();
  }

  private String text() {
    if (hasFailed()) {
      throw new BadInputException(problems);
    }
    return manifests.text();
  }

  private record ChartFile(String name) implements SourceFile {

    @Override
    public String text() {
      return InputFiles.routingText(Path.of(name));
    }

    @Override
    public Optional<SourceFile> sibling(String path) {
      return Optional.of(Path.of(name).resolveSibling(path).normalize())
          .filter(Files::isRegularFile)
          .map(file -> new ChartFile(file.toString()));
    }
  }
}
