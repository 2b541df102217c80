package dev.skew.house;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.scenario.Model;
import dev.skew.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Running every part in {@code .ci/soak} must run everything that the soak profile adds. */
class SoakPartsTest {

  private static final Pattern SOAK_MARK =
      Pattern.compile("Tag\\(\"soak\"\\)|Soak\\.ENABLED|\"skew\\.soak\"");
  private static final Pattern TEST_CLASS = Pattern.compile("\\w+(Test|IT|Spec)");

  /** These are in several parts, and choose their share of the work by the name of the part. */
  private static final String PINS = "FrozenModelsIT";

  private static final String LABS = "RealTranscriptIT";
  private static final String COURSE = "CourseDrillsIT";
  private static final String MUTANTS = "MutantsIT";

  @Test
  void everySoakClassIsInExactlyOnePart() throws IOException {
    Set<String> soakClasses = soakClasses(testSources());
    List<String> divided = List.of(PINS, LABS, COURSE, MUTANTS);
    assertThat(soakClasses).containsAll(divided);
    soakClasses.removeAll(divided);

    assertThat(parts().values().stream().flatMap(List::stream))
        .as("the classes that the files in .ci/soak list")
        .filteredOn(name -> !divided.contains(name))
        .containsExactlyInAnyOrderElementsOf(soakClasses);
  }

  @Test
  void everyFrozenModelHasAPartForItsPins() throws IOException {
    assertThat(partsWith(PINS))
        .containsExactlyInAnyOrderElementsOf(
            Stream.of(Model.values())
                .filter(model -> model != Model.DEFAULT)
                .map(model -> "pins-" + model.number())
                .toList());
  }

  @Test
  void theSeedsOfTheCourseHaveFourParts() throws IOException {
    assertThat(partsWith(COURSE))
        .containsExactlyInAnyOrder("course-1", "course-2", "course-3", "course-4");
  }

  @Test
  void everyMutationScopeHasAPart() throws IOException {
    assertThat(partsWith(MUTANTS))
        .map(part -> part.replace("mutants-", ""))
        .hasSameElementsAs(MutationScope.byName().keySet());
  }

  @Test
  void aClassIsASoakClassIfItsFixturesDependOnTheProfile() {
    Map<String, String> sources =
        Map.of(
            "TaggedTest", "@Tag(\"soak\")",
            "Seeds", "int count = Soak.ENABLED ? 10 : 1;",
            "Fixture", "new Seeds();",
            "IndirectIT", "new Fixture();",
            "PlainTest", "new OtherFixture();");

    assertThat(soakClasses(sources)).containsExactly("IndirectIT", "TaggedTest");
  }

  /** The test classes that depend on the soak profile, directly or through their fixtures. */
  private static Set<String> soakClasses(Map<String, String> sources) {
    Set<String> found = new TreeSet<>();
    sources.forEach(
        (name, text) -> {
          if (SOAK_MARK.matcher(text).find()) {
            addWithUsers(name, sources, found);
          }
        });
    found.removeIf(TEST_CLASS.asMatchPredicate().negate());
    return found;
  }

  private static void addWithUsers(String name, Map<String, String> sources, Set<String> found) {
    if (!found.add(name) || TEST_CLASS.matcher(name).matches()) {
      return;
    }
    Pattern use = Pattern.compile("\\b" + name + "[.(:]");
    sources.forEach(
        (user, text) -> {
          if (text.contains(name) && use.matcher(text).find()) {
            addWithUsers(user, sources, found);
          }
        });
  }

  /** The text of the test sources by simple class name, which is also how a part selects them. */
  private static Map<String, String> testSources() throws IOException {
    Map<String, String> sources = new TreeMap<>();
    for (SourceTree.File file : SourceTree.read(Checkout.ROOT).files()) {
      if (file.path().toString().matches(".*/src/test/(java|scala)/.*")) {
        sources.merge(nameOf(file.path()), String.join("\n", file.lines()), String::concat);
      }
    }
    // These define and search for the marks.
    sources.keySet().removeAll(List.of("Soak", "SoakPartsTest"));
    return sources;
  }

  private static List<String> partsWith(String className) throws IOException {
    return parts().entrySet().stream()
        .filter(part -> part.getValue().contains(className))
        .map(Map.Entry::getKey)
        .toList();
  }

  private static Map<String, List<String>> parts() throws IOException {
    Map<String, List<String>> parts = new TreeMap<>();
    try (Stream<Path> files = Files.list(Checkout.path(".ci/soak"))) {
      for (Path file : files.toList()) {
        List<String> classes =
            Files.readAllLines(file).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();
        assertThat(classes).as("the classes of %s", file).isNotEmpty();
        parts.put(nameOf(file), classes);
      }
    }
    return parts;
  }

  private static String nameOf(Path file) {
    return String.valueOf(file.getFileName()).replaceFirst("\\.\\w+$", "");
  }
}
