package dev.skew.house;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks {@code api.txt}, which alone decides what the Java API offers. Nothing generates it. */
class OfferedApiIT {

  private static final Pattern IMPORT =
      Pattern.compile("^import (?:static )?(dev\\.skew[.a-z]*[A-Z]\\w*)");

  private final List<String> signatures;
  private final Set<String> offered;

  OfferedApiIT() throws IOException {
    signatures = Files.readAllLines(Checkout.path("simulator/api.txt"));
    offered = ApiCheck.names(signatures);
  }

  @Test
  void everythingOfferedExists() {
    assertThat(ApiCheck.breaks(signatures)).isEmpty();
  }

  @Test
  void noOfferedSignatureNeedsAnInternalType() throws ClassNotFoundException {
    assertThat(ApiCheck.unlistedTypes(signatures)).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("dev.skew.house.ReleasedApiIT#releases")
  void nothingReleasedIsWithdrawn(Path api) throws IOException {
    Set<String> released = ApiCheck.names(Files.readAllLines(api.resolve("signatures.txt")));

    assertThat(released).filteredOn(name -> !offered.contains(name)).isEmpty();
  }

  @Test
  void theExampleExtensionImportsOnlyOfferedTypes() throws IOException {
    List<String> imported =
        SourceTree.read(Checkout.path("docs/extending/src")).files().stream()
            .flatMap(file -> file.lines().stream())
            .flatMap(line -> IMPORT.matcher(line).results())
            .map(match -> match.group(1))
            .toList();

    assertThat(imported).isNotEmpty().filteredOn(name -> !offered.contains(name)).isEmpty();
  }
}
