package dev.skew.house;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.testkit.Checkout;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that a program compiled against the Java API of a release keeps working unchanged.
 *
 * <p>To add a release, copy {@code api.txt} to {@code releases/COMMIT/api/signatures.txt}. A
 * release can also have a {@code UserProgram.java}, compiled against it into {@code program.jar},
 * with the output of {@code java UserProgram scenario.yaml} in {@code output.txt}.
 */
class ReleasedApiIT {

  static List<Path> releases() throws IOException {
    try (Stream<Path> releases = Files.list(Checkout.testResource("releases"))) {
      return releases.filter(Files::isDirectory).map(each -> each.resolve("api")).sorted().toList();
    }
  }

  static Stream<Path> programs() throws IOException {
    return releases().stream().filter(api -> Files.exists(api.resolve("program.jar")));
  }

  @ParameterizedTest
  @MethodSource("releases")
  void everyReleasedSignatureStillExists(Path api) throws IOException {
    List<String> signatures = Files.readAllLines(api.resolve("signatures.txt"));

    assertThat(signatures).hasSizeGreaterThan(1000);
    assertThat(ApiCheck.breaks(signatures)).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("programs")
  void aProgramCompiledAgainstTheReleasePrintsTheSame(Path api) throws Exception {
    assertPrintsTheReleasedOutput(api, api.resolve("program.jar"));
  }

  @ParameterizedTest
  @MethodSource("programs")
  void itsSourceStillCompilesAndPrintsTheSame(Path api, @TempDir Path classes) throws Exception {
    ByteArrayOutputStream messages = new ByteArrayOutputStream();
    String[] arguments = {
      "--release=17",
      "-proc:none",
      "--class-path=" + System.getProperty("java.class.path"),
      "-d",
      classes.toString(),
      api.resolve("UserProgram.java").toString()
    };

    int status = ToolProvider.getSystemJavaCompiler().run(null, messages, messages, arguments);

    assertThat(status).as("javac: %s", messages.toString(UTF_8)).isZero();
    assertPrintsTheReleasedOutput(api, classes);
  }

  private static void assertPrintsTheReleasedOutput(Path api, Path classes) throws Exception {
    URL[] path = {classes.toUri().toURL()};
    try (URLClassLoader loader = new URLClassLoader(path, ReleasedApiIT.class.getClassLoader())) {
      @SuppressWarnings("unchecked")
      var program =
          (Function<String, List<String>>)
              loader.loadClass("UserProgram").getConstructor().newInstance();

      assertThat(program.apply(Files.readString(api.resolve("scenario.yaml"))))
          .containsExactlyElementsOf(Files.readAllLines(api.resolve("output.txt")));
    }
  }
}
