package dev.skew.serve.http.scenario;

import dev.skew.observe.pager.UnsentComments;
import dev.skew.observe.pager.UnsentRules;
import dev.skew.project.TeamFiles;
import dev.skew.runs.input.InputFiles;
import dev.skew.runs.input.InputMessages;
import dev.skew.runs.input.ScenarioFile;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.training.course.DrillFiles;
import dev.skew.training.input.CourseReader;
import dev.skew.training.input.FileOverrides;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The scenario of the project in which the server was started, with the team's files. */
public record ProjectScenario(String name, String text, DrillFiles files) {

  /** Reads the files of a project, which has a system. */
  public static ProjectScenario read(TeamFiles team, InputMessages messages) {
    ScenarioFile file = ScenarioFile.read(team.inUse().system().orElseThrow(), null);
    return new ProjectScenario(
        "project/" + file.scenario().name().replaceAll("[^\\w-]+", "-"),
        file.text(),
        CourseReader.files(file, FileOverrides.of(team, Optional.empty()), messages));
  }

  /** A request with these files in place of those that it lacks, and a note that names them. */
  MonitoringRequest complete(MonitoringRequest given) {
    boolean usesRules = RuleField.isAbsent(given.rules()) && !files.rules().isEmpty();
    List<String> used = new ArrayList<>(List.of("system"));
    if (given.profile() == null && !files.profile().isEmpty()) {
      used.add("profile");
    }
    if (usesRules) {
      used.add("rules");
    }
    if (given.routing() == null && !files.routing().isEmpty()) {
      used.add("routing");
    }
    List<String> notes =
        new ArrayList<>(List.of("using this project's " + String.join(", ", used)));
    if (usesRules || given.routing() == null) {
      notes.addAll(unsentRules().warnings(InputFiles.MAX_LISTED));
    }
    return new MonitoringRequest(
        usesRules ? RuleField.of(files.rules()) : given.rules(),
        either(usesRules ? withAudit(given.routing()) : given.routing(), files.routing()),
        either(given.profile(), files.profile()),
        given.runbooks() == null ? files.runbooks() : given.runbooks(),
        given.dashboards() == null ? files.dashboards() : given.dashboards(),
        notes);
  }

  /** Another routing does not deliver the alerts that Prometheus never sends. */
  private @Nullable String withAudit(@Nullable String routing) {
    return routing == null ? null : UnsentComments.addTo(routing, unsentRules());
  }

  private UnsentRules unsentRules() {
    return HttpProblem.parseFile("routing", () -> UnsentComments.in(name, files.routing()));
  }

  private static @Nullable String either(@Nullable String given, String own) {
    return given != null || own.isEmpty() ? given : own;
  }
}
