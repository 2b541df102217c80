package dev.skew.house;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Enforces the style rules of the source tree. */
class TidyIT {

  private static final int FILE_LINES_MAX = 500;
  private static final int METHOD_LINES_MAX = 60;

  // Concatenated so that the patterns do not match this file.
  private static final Pattern REMINDER = Pattern.compile("\\b(TO" + "DO|FIX" + "ME|XX" + "X)\\b");
  private static final Pattern CONSOLE =
      Pattern.compile("System\\.(out|err)\\b|printStackTrace\\(");
  private static final Pattern REGISTRY =
      Pattern.compile("https?://[^ \"<>]*(nex" + "us|artif" + "actory|verd" + "accio)");
  private static final Pattern PRONOUN_COMMENT =
      Pattern.compile(
          "(?i)(/\\*\\*?|//|@param \\S+|@return|@throws \\S+)[\\s*]+(those|that of|likewise)\\b");
  private static final Pattern LINK = Pattern.compile("]\\(([^)#\\s]*)#?([^)\\s]*)\\)");

  private static SourceTree tree = new SourceTree(Path.of(""), List.of());

  @BeforeAll
  static void readTheTree() throws IOException {
    tree = SourceTree.read(Checkout.ROOT);
  }

  @Test
  void theTreeWasFound() {
    assertThat(tree.files()).hasSizeGreaterThan(40);
  }

  @Test
  void filesAreShort() {
    assertThat(violations(SourceTree::isCode, TidyIT::tooLong)).isEmpty();
  }

  @Test
  void methodsAreShort() throws IOException {
    assertThat(MethodLengths.longerThan(METHOD_LINES_MAX, tree.files())).isEmpty();
  }

  @Test
  void noReminderCommentsRemain() {
    assertThat(lines(SourceTree::isText, line -> REMINDER.matcher(line).find())).isEmpty();
  }

  @Test
  void commentsBeginWithANoun() {
    assertThat(violations(file -> file.toString().endsWith(".java"), TidyIT::pronounComments))
        .as("comments that begin with a pronoun; name the noun, or delete the comment")
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "'/** %s of the run. */', Those, The faults",
    "'/**\n * %s of the run.\n */', That, The seed",
    "' * @param seed %s of the run', that, the seed",
    "'/** %s for a pod. */', Likewise, The address",
    "'count++; // %s left out', those, the faults"
  })
  void findsACommentThatBeginsWithAPronoun(String comment, String pronoun, String noun) {
    assertThat(comment.replace("%s", pronoun)).containsPattern(PRONOUN_COMMENT);
    assertThat(comment.replace("%s", noun)).doesNotContainPattern(PRONOUN_COMMENT);
  }

  @Test
  void linesHaveNoTrailingWhitespace() {
    assertThat(
            lines(
                file -> SourceTree.isText(file) && !file.toString().endsWith(".md"),
                line -> !line.equals(line.stripTrailing())))
        .isEmpty();
  }

  /** The cluster testkit is a command line too: its user watches the output of a test. */
  @Test
  void onlyTheCommandLineWritesToTheConsole() {
    assertThat(
            lines(
                file ->
                    file.toString().contains("src/main/java")
                        && !file.toString().contains("serve/cli/")
                        && !file.endsWith("clustertest/TestOutput.java")
                        && !file.startsWith("benchmarks"),
                line -> CONSOLE.matcher(line).find()))
        .isEmpty();
  }

  @Test
  void noPackageRegistryIsNamed() {
    assertThat(lines(SourceTree::isText, line -> REGISTRY.matcher(line).find())).isEmpty();
  }

  @Test
  void documentsHaveNoBrokenLinks() {
    assertThat(violations(file -> file.toString().endsWith(".md"), this::brokenLinks)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"2deb4777", "d318cc39"})
  void theLinksOfReleasedReportsResolve(String release) throws IOException {
    List<String> links =
        Files.readAllLines(Checkout.testResource("releases", release, "links.txt")).stream()
            .filter(line -> !line.startsWith("#"))
            .toList();

    assertThat(links)
        .isNotEmpty()
        .allMatch(
            link -> {
              String[] pageAndAnchor = (link + "#").split("#", -1);
              return resolves(Path.of("README.md"), pageAndAnchor[0], pageAndAnchor[1]);
            });
  }

  private static List<String> tooLong(SourceTree.File file) {
    int length = file.lines().size();
    return length <= FILE_LINES_MAX ? List.of() : List.of(file.path() + ": " + length + " lines");
  }

  private static List<String> pronounComments(SourceTree.File file) {
    // Joins the lines of a line comment, since only the first one begins it.
    String text = String.join("\n", file.lines()).replaceAll("\n(?<=//.{0,100}\n) *//", "");
    return PRONOUN_COMMENT
        .matcher(text)
        .results()
        .map(comment -> file.path() + ": " + comment.group())
        .toList();
  }

  private List<String> brokenLinks(SourceTree.File file) {
    return LINK.matcher(String.join("\n", file.lines()))
        .results()
        .filter(link -> !link.group(1).contains(":"))
        .filter(link -> !resolves(file.path(), link.group(1), link.group(2)))
        .map(link -> file.path() + ": " + link.group())
        .toList();
  }

  private static boolean resolves(Path page, String target, String anchor) {
    Path path = target.isEmpty() ? page : page.resolveSibling(target).normalize();
    if (anchor.isEmpty()) {
      return Files.exists(tree.root().resolve(path));
    }
    return tree.files().stream()
        .filter(file -> file.path().equals(path))
        .flatMap(file -> file.lines().stream())
        .filter(line -> line.startsWith("#"))
        .map(heading -> heading.toLowerCase(Locale.ROOT).replaceAll("^#+ |[^\\w -]", ""))
        .anyMatch(heading -> heading.replace(' ', '-').equals(anchor));
  }

  /** Returns each violating line, with its location. */
  private static List<String> lines(Predicate<Path> fileFilter, Predicate<String> violates) {
    return violations(
        fileFilter,
        file -> {
          List<String> found = new ArrayList<>();
          for (int i = 0; i < file.lines().size(); i++) {
            if (violates.test(file.lines().get(i))) {
              found.add(file.path() + ": " + (i + 1) + ": " + file.lines().get(i).strip());
            }
          }
          return found;
        });
  }

  private static List<String> violations(
      Predicate<Path> fileFilter, java.util.function.Function<SourceTree.File, List<String>> rule) {
    return tree.files().stream()
        .filter(file -> fileFilter.test(file.path()))
        .flatMap(file -> rule.apply(file).stream())
        .toList();
  }
}
