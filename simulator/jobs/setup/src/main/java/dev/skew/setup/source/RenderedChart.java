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
 */
public record RenderedChart(String directory, SourceFile manifests) {

  /**
   * Renders the charts among some files, except libraries and those inside another.
   *
   * @throws BadInputException if one cannot be rendered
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
    try {
      return charts.stream()
          .filter(each -> !documents.text(each, "type").equals("library"))
          .filter(
              each ->
                  charts.stream()
                      .noneMatch(outer -> each.name().startsWith(outer.directory() + "charts/")))
          .map(
              each ->
                  new RenderedChart(
                      each.directory(),
                      new SourceFile.Rendered(
                          each.name(), renderer.chart(each, List.of(), byName))))
          .toList();
    } catch (InitException e) {
      throw new BadInputException(e.problems());
    }
  }

  /** Renders the charts among the files of a repository, without its tests and examples. */
  public static List<RenderedChart> in(List<RepositoryFile> files, Rendering rendering) {
    return among(
        files.stream().filter(each -> !each.isAuxiliary()).map(RepositoryFile::name).toList(),
        rendering);
  }

  /** The files with the manifests of each chart in place of its templates and values. */
  public static List<RepositoryFile> substitute(
      List<RenderedChart> charts, List<RepositoryFile> files) {
    List<RepositoryFile> result = new ArrayList<>(files);
    for (RenderedChart chart : charts) {
      result.removeIf(each -> chart.replaces(each.name()));
      result.add(new RepositoryFile(chart.manifests.name(), "", chart.manifests::text));
    }
    return result;
  }

  /** Whether the manifests take the place of a file. */
  public boolean replaces(String fileName) {
    return Stream.of("templates/", "charts/", "files/", "values")
        .anyMatch(start -> fileName.startsWith(directory + start));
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
