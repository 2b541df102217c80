package dev.skew.training.input;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.testkit.Checkout;
import dev.skew.training.course.Course;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The course in the documentation, or a copy of it that a test can change. */
public record ExampleCourse(Path root) {

  public static final Path ORIGINAL = Checkout.path("docs/example-course");

  public static Course read() {
    return new ExampleCourse(ORIGINAL).read(new MessageLog());
  }

  public static ExampleCourse copyTo(Path directory) throws IOException {
    ExampleCourse copy = new ExampleCourse(directory);
    try (Stream<Path> files = Files.walk(ORIGINAL)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        copy.write(ORIGINAL.relativize(file).toString(), Files.readString(file));
      }
    }
    return copy;
  }

  Course read(MessageLog messages) {
    return CourseReader.course(root, null, messages);
  }

  public String text(String file) {
    try {
      return Files.readString(root.resolve(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public void write(String file, String text) throws IOException {
    Files.createDirectories(root.resolve(file).resolveSibling(""));
    Files.writeString(root.resolve(file), text);
  }

  /** Replaces text in a file, or creates the file if the text to replace is empty. */
  public void edit(String file, String before, String after) throws IOException {
    assertThat(before.isEmpty() || text(file).contains(before)).as(before).isTrue();
    write(file, before.isEmpty() ? after : text(file).replace(before, after));
  }
}
