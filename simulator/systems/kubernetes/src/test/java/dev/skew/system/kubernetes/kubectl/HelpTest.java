package dev.skew.system.kubernetes.kubectl;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HelpTest extends ClusterShell {

  @Test
  void helpDescribesOneSubcommandAndChangesNothing() {
    String help = run("kubectl rollout undo --help");

    assertThat(help)
        .startsWith("Rolls back")
        .contains("Examples:", "--to-revision")
        .doesNotContain("kubectl get");
    assertThat(help.lines()).hasSizeLessThan(15);
    assertThat(run("kubectl help rollout undo")).isEqualTo(help);
    assertThat(run("kubectl -n shop rollout undo deployment/web -h")).isEqualTo(help);
    assertThat(run("kubectl rollout --help")).contains("undo Rolls back", "history Lists");
    assertThat(fail("kubectl help rolout")).contains("did you mean rollout");
    assertThat(recorded()).isEmpty();
  }

  @Test
  void everyVerbHasHelp() {
    List<String> verbs = session.shell().complete("kubectl ", "kubectl ".length()).candidates();

    assertThat(verbs).contains("get", "drain");
    for (String verb : verbs) {
      assertThat(run("kubectl " + verb + " --help")).contains("Usage:\n kubectl " + verb);
    }
  }

  @Test
  void everyExampleWorks() {
    run("sleep 60");

    for (HelpPage page : HelpPage.ALL) {
      page.examples().stream().filter(line -> !line.startsWith("#")).forEach(this::run);
      run("sleep 5");
    }
  }

  @Test
  void explainDescribesAFieldAndThoseBelowIt() {
    assertThat(run("kubectl explain deploy.spec.strategy"))
        .contains(
            "GROUP: apps", "FIELD: strategy <DeploymentStrategy>", "type\t<string>", "Recreate");
    assertThat(run("kubectl explain pods --recursive"))
        .contains("containers\t<[]Container>", "limits\t<map[string]Quantity>", "apiVersion");
    assertThat(fail("kubectl explain deploy.spec.replica")).contains("did you mean replicas");
    assertThat(fail("kubectl explain deploy.spec.replicas.x")).contains("does not exist");
    assertThat(fail("kubectl explain")).contains("api-resources");
  }

  @Test
  void everyKindIsExplainedAndEveryExplanationHasItsField() {
    List<FieldDoc> kinds = Stream.of(Kind.values()).map(FieldDoc::of).toList();

    assertThat(kinds).noneMatch(kind -> kind.description().isEmpty());
    assertThat(kinds.stream().flatMap(HelpTest::descriptions).distinct())
        .containsAll(FieldDoc.EXPLANATIONS.values());
  }

  private static Stream<String> descriptions(FieldDoc field) {
    return Stream.concat(
        Stream.of(field.description()), field.fields().stream().flatMap(HelpTest::descriptions));
  }
}
