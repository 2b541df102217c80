package dev.skew.rehearse.incident.draft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.BundledText;
import dev.skew.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WordsTest {

  private static final Pattern USE = Pattern.compile("(?:says|Words\\.is|isOther)\\(\"([^\"]+)\"");

  /** A misspelled name would never match. */
  @Test
  void theCodeUsesExactlyTheNamesOfTheFile() throws IOException {
    Set<String> used = new TreeSet<>();
    for (var source : Checkout.mainSources().entrySet()) {
      if (source.getKey().startsWith(Words.class.getPackageName())) {
        USE.matcher(Files.readString(source.getValue()))
            .results()
            .forEach(use -> used.add(use.group(1)));
      }
    }

    assertThat(
            BundledText.lines(Words.class, "words.txt").stream()
                .filter(line -> !line.startsWith("$"))
                .map(line -> line.substring(0, line.indexOf(':'))))
        .hasSameElementsAs(used);
  }

  @ParameterizedTest
  @CsvSource({
    "length, db-1 froze for about 5 minutes, 4",
    "cluster-size, two of the five members, 3",
    "source, db-1 fails over to db-2, 0",
    "ended, latency is normal, 2",
    "ended, latency is 5x normal, -1",
    "stuck, db-1 didn't come back, 2",
    "hypothetical, the health check fails, -1"
  })
  void aPhraseIsAboutOneWord(String name, String text, int position) {
    Clause clause = Clause.split(text).get(0);

    assertThat(clause.positions().filter(i -> clause.says(name, i)).findFirst().orElse(-1))
        .isEqualTo(position);
  }
}
