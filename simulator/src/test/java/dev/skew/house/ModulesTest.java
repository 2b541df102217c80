package dev.skew.house;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.incident.draft.VocabularySource;
import dev.skew.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks the layout of the modules. The compiler then keeps each within its dependencies. */
class ModulesTest {

  private static final Pattern DEPENDENCY = Pattern.compile("(?s)<dependency>.*?</dependency>");
  private static final Pattern MODULE = Pattern.compile("<artifactId>skew-(\\w+)<");

  @Test
  void aSystemDependsOnlyOnTheShellAndTheLayersBelowIt() throws IOException {
    for (Path system : modulesIn("systems")) {
      assertThat(dependencies(system)).as("%s", system).containsExactly("shell");
    }
  }

  @Test
  void aJobDependsOnlyOnTheShellAndOtherJobs() throws IOException {
    for (Path job : modulesIn("jobs")) {
      assertThat(dependencies(job))
          .as("%s", job)
          .isNotEmpty()
          .allMatch(name -> name.equals("shell") || Files.exists(job.resolveSibling(name)));
    }
  }

  @Test
  void noPackageIsSplitAcrossModules() throws IOException {
    Map<String, Path> directories = new TreeMap<>();
    Map<String, Path> sources = Checkout.mainSources();
    // Systems implement it, and the Java API fixes both its package and that of the job's Draft.
    sources.remove(VocabularySource.class.getName());
    for (var source : sources.entrySet()) {
      String name = source.getKey().substring(0, source.getKey().lastIndexOf('.'));
      Path directory = source.getValue().resolveSibling("");

      assertThat(directories.computeIfAbsent(name, any -> directory)).isEqualTo(directory);
    }
  }

  @Test
  void thePictureShowsEveryModuleAndEachHasAReadme() throws IOException {
    String picture = Files.readString(Checkout.path("docs/modules.svg"));
    List<Path> modules = Checkout.modules();

    assertThat(
            Pattern.compile("class=\"module\"[^>]*>([\\w-]+)<")
                .matcher(picture)
                .results()
                .map(match -> match.group(1)))
        .containsExactlyInAnyOrderElementsOf(
            modules.stream().map(module -> String.valueOf(module.getFileName())).toList());
    assertThat(modules).allSatisfy(module -> assertThat(module.resolve("README.md")).exists());
  }

  private static List<Path> modulesIn(String group) throws IOException {
    List<Path> modules =
        Checkout.modules().stream()
            .filter(module -> module.startsWith(Checkout.path("simulator", group)))
            .toList();
    assertThat(modules).isNotEmpty();
    return modules;
  }

  /** The modules that the main sources of a module are compiled against directly. */
  private static List<String> dependencies(Path module) throws IOException {
    return DEPENDENCY
        .matcher(Files.readString(module.resolve("pom.xml")))
        .results()
        .map(MatchResult::group)
        .filter(dependency -> !dependency.contains("<scope>test</scope>"))
        .flatMap(dependency -> MODULE.matcher(dependency).results())
        .map(match -> match.group(1))
        .toList();
  }
}
