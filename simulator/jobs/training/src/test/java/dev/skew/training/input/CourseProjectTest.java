package dev.skew.training.input;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.observe.alert.Rule;
import dev.skew.runs.input.ScenarioFile;
import dev.skew.training.course.CourseDrill;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CourseProjectTest {
  private static final String SYSTEM =
      """
      name: bakery
      duration: 1m
      topology: { nodes: [{ role: service, service: web }, { role: client }] }
      services: { graph: [{ name: web }] }
      workloads: [{ name: users, target: services, open: { rate: 1/s } }]
      """;
  private static final String DRILL =
      SYSTEM
          + """
          timeline: [{ at: 20s, fault: chaos node crash --nodes web-0 }]
          drill: { level: 1, briefing: You are on call. }
          """;
  private static final String MANIFEST =
      """
      rules: [monitoring/web.yml]
      routing: monitoring/am.yml
      pagers: [chat]
      """;

  private final ExampleCourse project;

  CourseProjectTest(@TempDir Path directory) throws IOException {
    project = new ExampleCourse(directory);
    project.write("skew-project.yaml", MANIFEST);
    project.write("scenario.yaml", SYSTEM);
    project.write("drills/incident-1.yaml", DRILL);
    project.write("monitoring/web.yml", rules("OvenCold"));
    project.write(
        "monitoring/am.yml",
        """
        route: { receiver: chat }
        receivers: [{ name: chat, slack_configs: [{ api_url_file: /run/slack }] }]
        """);
  }

  @Test
  void aDrillHasTheRulesRoutingAndPagersOfItsProject() {
    CourseDrill alone =
        CourseReader.drill(
            scenario("drills/incident-1.yaml"), FileOverrides.NONE, new MessageLog());

    assertThat(alone.alerting().alerts()).map(Rule::name).containsExactly("OvenCold");
    assertThat(alone.files().routing()).contains("# skew pager: \"chat\"");
    assertThat(drillIn("").files()).isEqualTo(alone.files());
  }

  @Test
  void theManifestOfTheCourseComesFirst() throws IOException {
    project.write("monitoring/other.yml", rules("DoughFlat"));
    project.write("course.yaml", "rules: monitoring/other.yml");

    assertThat(drillIn("").alerting().alerts()).map(Rule::name).containsExactly("DoughFlat");
    assertThat(drillIn("").files().routing()).contains("skew pager");
  }

  @Test
  void aCourseInASubdirectoryBelongsToTheProjectOnlyIfTheSystemIsThere() throws IOException {
    project.write("system/drills/incident-1.yaml", DRILL);
    assertThat(drillIn("system").files().rules()).isEmpty();

    Files.move(project.root().resolve("scenario.yaml"), project.root().resolve("system/web.yaml"));
    project.write("skew-project.yaml", MANIFEST + "system: system/web.yaml");
    assertThat(drillIn("system").alerting().alerts()).map(Rule::name).containsExactly("OvenCold");
  }

  @Test
  void theSystemItselfCanBePlayedWithoutTheProject() {
    assertThat(
            CourseReader.files(scenario("scenario.yaml"), FileOverrides.NONE, new MessageLog())
                .rules())
        .isEmpty();
  }

  private ScenarioFile scenario(String file) {
    return ScenarioFile.read(project.root().resolve(file), null);
  }

  private CourseDrill drillIn(String directory) {
    return new ExampleCourse(project.root().resolve(directory))
        .read(new MessageLog())
        .drills()
        .get(0);
  }

  private static String rules(String alert) {
    return "groups: [{ name: own, rules: [{ alert: %s, expr: up == 0 }] }]".formatted(alert);
  }
}
