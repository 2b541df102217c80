package dev.skew.serve.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.serve.http.content.GrafanaDashboards;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GrafanaDashboardFilesTest {

  private static final String HOSTS = "{\"title\": \"Hosts\"}";

  @Test
  void readsJsonFilesFromADirectoryInNameOrder(@TempDir Path root) throws IOException {
    Path directory = Files.createDirectory(root.resolve("dashboards"));
    Files.writeString(directory.resolve("hosts.json"), HOSTS);
    Files.writeString(directory.resolve("etcd.json"), "{}");
    Files.writeString(directory.resolve("README.md"), "not a dashboard");

    assertThat(read(root))
        .containsExactly(
            new GrafanaDashboards.File("etcd", "etcd", "{}"),
            new GrafanaDashboards.File("hosts", "Hosts", HOSTS));
  }

  @Test
  void readsAJar(@TempDir Path root) throws IOException {
    Path jar = root.resolve("with space.jar");
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
      out.putNextEntry(new JarEntry("dashboards/"));
      out.putNextEntry(new JarEntry("dashboards/hosts.json"));
      out.write(HOSTS.getBytes(UTF_8));
    }

    assertThat(read(jar)).containsExactly(new GrafanaDashboards.File("hosts", "Hosts", HOSTS));
  }

  private static List<GrafanaDashboards.File> read(Path classPath) throws IOException {
    try (URLClassLoader loader = new URLClassLoader(new URL[] {classPath.toUri().toURL()}, null)) {
      return GrafanaDashboards.read(loader).files();
    }
  }
}
