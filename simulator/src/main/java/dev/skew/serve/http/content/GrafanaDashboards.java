package dev.skew.serve.http.content;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The Grafana dashboards in the class path directory {@code dashboards}, ordered by name. */
public record GrafanaDashboards(List<GrafanaDashboards.File> files) {

  private static final String DIRECTORY = "dashboards";
  private static final String EXTENSION = ".json";

  /**
   * One dashboard.
   *
   * @param name the file name without its extension
   */
  public record File(String name, String title, String json) {}

  public static GrafanaDashboards read(ClassLoader loader) {
    URL directory = loader.getResource(DIRECTORY);
    if (directory == null) {
      return new GrafanaDashboards(List.of());
    }
    try {
      if (directory.openConnection() instanceof JarURLConnection connection) {
        Path jar = Path.of(connection.getJarFileURL().toURI());
        try (FileSystem entries = FileSystems.newFileSystem(jar)) {
          return read(entries.getPath(DIRECTORY));
        }
      }
      return read(Path.of(directory.toURI()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (URISyntaxException e) {
      throw new IllegalStateException("cannot read " + directory, e);
    }
  }

  private static GrafanaDashboards read(Path directory) throws IOException {
    ObjectMapper mapper = new ObjectMapper();
    List<File> files = new ArrayList<>();
    try (Stream<Path> paths = Files.list(directory)) {
      for (Path path :
          paths.filter(each -> each.toString().endsWith(EXTENSION)).sorted().toList()) {
        String fileName = path.getFileName().toString();
        String name = fileName.substring(0, fileName.length() - EXTENSION.length());
        String json = Files.readString(path);
        files.add(new File(name, mapper.readTree(json).path("title").asText(name), json));
      }
    }
    return new GrafanaDashboards(List.copyOf(files));
  }
}
