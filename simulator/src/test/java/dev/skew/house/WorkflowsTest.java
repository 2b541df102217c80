package dev.skew.house;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks Skew's own GitHub workflows, the one that it generates, and those in the manual. */
class WorkflowsTest {

  private static final Pattern ACTION = Pattern.compile("uses: (\\S+)@v(\\d+)");

  /** Dependabot updates only {@code .github}, so this test makes the other workflows follow. */
  @Test
  void allWorkflowsUseTheSameVersionOfAnAction() throws IOException {
    Map<String, Set<String>> versions =
        SourceTree.read(Checkout.ROOT).files().stream()
            .filter(file -> !file.path().toString().contains("src/test/"))
            .flatMap(file -> file.lines().stream())
            .filter(line -> line.contains("uses: "))
            .flatMap(line -> ACTION.matcher(line).results())
            .collect(groupingBy(use -> use.group(1), mapping(use -> use.group(2), toSet())));

    assertThat(versions)
        .containsKey("actions/checkout")
        .allSatisfy((action, majors) -> assertThat(majors).as(action).hasSize(1));
  }

  @Test
  void theJobsOfTheWorkflowRunEveryStage() throws IOException {
    assertThat(words(".github/workflows/ci.yml", "stages: \\[(.*)]"))
        .containsExactlyInAnyOrderElementsOf(
            words(".ci/run", "all_stages=\\((.*)\\)").stream()
                .filter(stage -> !stage.equals("install"))
                .toList());
  }

  private static List<String> words(String file, String regex) throws IOException {
    Matcher list = Pattern.compile(regex).matcher(Files.readString(Checkout.path(file)));
    assertThat(list.find()).as("%s in %s", regex, file).isTrue();
    return List.of(list.group(1).split(",? ", -1));
  }
}
