package dev.skew.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Compares text with a file of the project. With {@code -Dupdate=true}, it writes the text to the
 * file instead. {@code .ci/update} does that for every test that uses this class.
 */
public final class ExpectedText {

  private static final boolean UPDATE = Boolean.getBoolean("update");

  private ExpectedText() {}

  /** Asserts that a file has exactly this text. */
  public static void assertFile(Path file, String actual) throws IOException {
    assertFile(file, actual, UPDATE);
  }

  static void assertFile(Path file, String actual, boolean update) throws IOException {
    // Other tests may be reading the file, so an unchanged one is left alone.
    if (update && !(Files.exists(file) && Files.readString(file).equals(actual))) {
      Files.createDirectories(file.toAbsolutePath().resolveSibling(""));
      Files.writeString(file, actual);
    }
    String hint = "if the change is intended, run .ci/update and review " + file;
    assertThat(file).as(hint).exists();
    // Lines come first, because their failure shows only the difference.
    assertThat(file).as(hint).usingCharset(UTF_8).hasContent(actual);
    assertThat(actual).as(hint).isEqualTo(Files.readString(file));
  }

  /**
   * Asserts the text between the comments {@code <!-- NAME -->} and {@code <!-- end of NAME -->}.
   * Concurrent tests can update different sections of one page.
   */
  public static synchronized void assertSection(Path file, String name, String actual)
      throws IOException {
    String page = Files.readString(file);
    String begin = "<!-- " + name + " -->\n";
    String end = "<!-- end of " + name + " -->";
    assertThat(page).as("the section markers in %s", file).containsSubsequence(begin, end);
    String before = page.substring(0, page.indexOf(begin) + begin.length());
    assertFile(file, before + actual + page.substring(page.indexOf(end)));
  }

  /**
   * Asserts sentences against {@code src/test/resources/wording/TEST/NAME.txt} in the module of the
   * test. An update accepts any sentence, so the test itself must assert the facts in them.
   */
  public static void assertWording(Class<?> test, String name, List<String> sentences) {
    assertThat(sentences).as("the sentences of %s", name).isNotEmpty().doesNotContain("");
    try {
      Path directory = moduleOf(test).resolve("src/test/resources/wording");
      assertFile(
          directory.resolve(test.getSimpleName()).resolve(name + ".txt"),
          String.join("\n", sentences) + "\n");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Path moduleOf(Class<?> test) throws IOException {
    String source = "src/test/java/" + test.getName().replace('.', '/') + ".java";
    return Stream.concat(Checkout.modules().stream(), Stream.of(Checkout.path("simulator")))
        .filter(module -> Files.exists(module.resolve(source)))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("no module of simulator has " + source));
  }
}
