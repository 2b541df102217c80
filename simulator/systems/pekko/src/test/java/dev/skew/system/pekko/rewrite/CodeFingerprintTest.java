package dev.skew.system.pekko.rewrite;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CodeFingerprintTest {

  @Test
  void theSameFilesHaveOneFingerprintInADirectoryAndInAJar(@TempDir Path build) throws IOException {
    Path jar = build.resolve("app.jar");
    try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
      out.putNextEntry(new ZipEntry("META-INF/MANIFEST.MF"));
      out.putNextEntry(new ZipEntry("app/app.conf"));
      out.write("a = 1".getBytes(UTF_8));
    }

    assertThat(CodeFingerprint.of(List.of(jar, build.resolve("missing"))))
        .isEqualTo(CodeFingerprint.of(List.of(classes(build, "a = 1"))));
  }

  @Test
  void anEditChangesTheFingerprint(@TempDir Path build) throws IOException {
    String before = CodeFingerprint.of(List.of(classes(build, "a = 1")));

    assertThat(CodeFingerprint.of(List.of(classes(build, "a = 2")))).isNotEqualTo(before);
  }

  private static Path classes(Path build, String config) throws IOException {
    Path classes = build.resolve("classes");
    Files.writeString(Files.createDirectories(classes.resolve("app")).resolve("app.conf"), config);
    return classes;
  }
}
