package dev.skew.audit;

import dev.skew.audit.change.ChangeChecks;
import dev.skew.audit.check.Check;
import dev.skew.audit.check.CheckInfo;
import dev.skew.testkit.Checkout;
import dev.skew.testkit.ExpectedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares the reference of the checks with their list. {@code .ci/update} rewrites it. */
class CheckReferenceTest {
  private static final Path PAGE = Checkout.path("docs/checks/wiring.md");
  private static final String MARKER =
      "<!-- CheckReferenceTest generates the rest of this page. -->\n";

  @Test
  void theReferenceHasEveryCheckOfTheWiring() throws IOException {
    String page = Files.readString(PAGE);
    String sections =
        Stream.concat(Checks.OF_WIRING.stream().map(Check::info), ChangeChecks.ALL.stream())
            .map(CheckReferenceTest::section)
            .collect(Collectors.joining());
    String expected = page.substring(0, page.indexOf(MARKER)) + MARKER + sections;
    ExpectedText.assertFile(PAGE, expected);
  }

  /** The links of a help text are relative to {@code docs/checks/wiring.md}. */
  private static String section(CheckInfo check) {
    return "\n## "
        + check.name()
        + "\n\n"
        + check.help()
        + "\n"
        + (check.stages().isEmpty() ? "\nReports only notes.\n" : "");
  }
}
