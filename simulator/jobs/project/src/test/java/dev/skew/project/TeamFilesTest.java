package dev.skew.project;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.monitoring.input.RuleFiles;
import dev.skew.observe.pager.Routing;
import dev.skew.observe.pager.UnsentRules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A project whose Prometheus does not load its rules. */
class TeamFilesTest {

  private static final String RULES =
      "groups: [{ name: a, rules: [{ alert: %s, expr: up == 0, labels: { severity: page } }] }]";
  private static final String ROUTING =
      "route: { receiver: %1$s }\nreceivers: [{ name: %1$s, webhook_configs: [{ url: 'http://a.invalid' }] }]";

  @TempDir private Path root = Path.of("");

  @BeforeEach
  void writeProject() throws IOException {
    write("scenario.yaml", "topology: { nodes: [{ role: etcd }] }");
    write("alerts.yml", RULES.formatted("Down"));
    write("alertmanager.yml", ROUTING.formatted("team"));
    write("prometheus.yml", "rule_files: ['*-rules.yml']\nscrape_configs: [{ job_name: a }]");
    write(
        "compose.yaml",
        "services: { prometheus: { image: prom/prometheus, volumes: ['.:/etc/prometheus'] } }");
    write(Project.MANIFEST, "{ rules: [alerts.yml], monitoring: [.], pagers: [team] }");
  }

  @Test
  void aNamedRoutingReplacesOnlyTheRouting() throws IOException {
    Path other = write("other.yml", ROUTING.formatted("others"));

    TeamFiles files = TeamFiles.completedBy(project(), named(List.of(), Optional.of(other)));

    assertThat(files.inUse().rules()).containsExactly(root.resolve("alerts.yml"));
    assertThat(routingOf(files).receivers()).containsOnlyKeys("others");
    assertThat(unsentIn(routingOf(files))).containsExactly("Down");
    assertThat(files.used().line()).contains("other.yml", "with its audit");
  }

  @Test
  void namedRulesTakeThePlaceOfTheProjectsInTheAudit() throws IOException {
    Path candidate = write("tuned.yml", RULES.formatted("Renamed"));

    TeamFiles files = TeamFiles.completedBy(project(), named(List.of(candidate), Optional.empty()));

    assertThat(unsentIn(routingOf(files))).containsExactly("Renamed");
  }

  @Test
  void theProjectsFilesKeepTheirAuditAndPagersWhenTheyAreNamed() {
    NamedFiles own =
        named(List.of(root.resolve("./alerts.yml")), Optional.of(root.resolve("alertmanager.yml")));

    assertThat(routingOf(TeamFiles.beside(Project.find(root), own)).text())
        .isEqualTo(routingOf(TeamFiles.completedBy(project(), NamedFiles.NONE)).text())
        .contains("skew pager", "skew unsent");
  }

  @Test
  void otherRulesBesideAProjectAreNotAudited() throws IOException {
    Path other = write("other.yml", RULES.formatted("Down"));

    TeamFiles files = TeamFiles.beside(Project.find(root), named(List.of(other), Optional.empty()));

    assertThat(files.routing()).isEmpty();
    assertThat(files.used().line()).startsWith("not using").contains("alertmanager.yml");
  }

  @Test
  void theDefaultRoutingKeepsUnsentRulesInItsStoredText() throws Exception {
    TeamFiles files =
        TeamFiles.beside(
            Project.find(root), named(List.of(root.resolve("alerts.yml")), Optional.empty()));

    assertThat(unsentIn(Routing.read("stored", routingOf(files).text()))).containsExactly("Down");
  }

  private Path write(String name, String text) throws IOException {
    return Files.writeString(root.resolve(name), text);
  }

  private Project project() {
    return Project.find(root).orElseThrow();
  }

  private static NamedFiles named(List<Path> rules, Optional<Path> routing) {
    return new NamedFiles(Optional.empty(), Optional.empty(), rules, routing);
  }

  private static Routing routingOf(TeamFiles files) {
    return RuleFiles.routing(files.routing().orElseThrow());
  }

  private static List<String> unsentIn(Routing routing) {
    return routing.unsent().entries().stream()
        .filter(each -> each.whyUnsent().isPresent())
        .map(UnsentRules.Entry::name)
        .toList();
  }
}
