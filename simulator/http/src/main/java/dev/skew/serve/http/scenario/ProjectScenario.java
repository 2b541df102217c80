package dev.skew.serve.http.scenario;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.skew.project.TeamFiles;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.runs.input.InputFiles;
import dev.skew.runs.input.InputMessages;
import dev.skew.runs.input.ScenarioFile;
import dev.skew.training.course.DrillFiles;
import dev.skew.training.input.CourseReader;
import dev.skew.training.input.FileOverrides;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The scenario of the project in which the server was started, with the team's files. */
public record ProjectScenario(String name, String text, DrillFiles files) {

  /** Reads the files of a project, which has a system. */
  public static ProjectScenario read(TeamFiles team, InputMessages messages) {
    ScenarioFile file = ScenarioFile.read(team.inUse().system().orElseThrow(), null);
    FileOverrides overrides =
        new FileOverrides(
            team.inUse().rules(),
            team.routing(),
            team.inUse().profile().map(InputFiles::profile),
            Optional.empty());
    return of(file.scenario(), file.text(), CourseReader.files(file, overrides, messages));
  }

  public static ProjectScenario of(Scenario scenario, String text, DrillFiles files) {
    return new ProjectScenario(
        "project/" + scenario.name().replaceAll("[^\\w-]+", "-"), text, files);
  }

  /** A request with these files in place of those that it lacks. */
  MonitoringRequest complete(MonitoringRequest given) {
    ArrayNode rules = JsonNodeFactory.instance.arrayNode();
    files
        .rules()
        .forEach(each -> rules.addObject().put("name", each.name()).put("text", each.text()));
    return new MonitoringRequest(
        RuleField.isAbsent(given.rules()) && !rules.isEmpty() ? rules : given.rules(),
        either(given.routing(), files.routing()),
        either(given.profile(), files.profile()),
        given.runbooks() == null ? files.runbooks() : given.runbooks(),
        given.dashboards() == null ? files.dashboards() : given.dashboards());
  }

  private static @Nullable String either(@Nullable String given, String own) {
    return given != null || own.isEmpty() ? given : own;
  }
}
