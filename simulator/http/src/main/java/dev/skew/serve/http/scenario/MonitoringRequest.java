package dev.skew.serve.http.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.BadFileException;
import dev.skew.monitoring.input.FoundRouting;
import dev.skew.monitoring.repository.RepositoryFile;
import dev.skew.project.WiringReport;
import dev.skew.rehearse.monitor.ReferenceSeries;
import dev.skew.rehearse.recording.Recording;
import dev.skew.rehearse.runbook.TeamRunbooks;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.SourceText;
import dev.skew.rehearse.shell.interpreter.Shell;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.sandbox.MonitoringFiles;
import dev.skew.serve.sandbox.MonitoringSetup;
import dev.skew.serve.sandbox.SandboxDefinition;
import dev.skew.training.course.GrafanaDashboard;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a request that hold rules and other monitoring files.
 *
 * @param notes say which of the files come from the server's project
 */
public record MonitoringRequest(
    @Nullable JsonNode rules,
    @Nullable String routing,
    @Nullable String profile,
    @Nullable List<SourceText> runbooks,
    @Nullable List<SourceText> dashboards,
    List<String> notes) {

  public MonitoringRequest(
      @Nullable JsonNode rules,
      @Nullable String routing,
      @Nullable String profile,
      @Nullable List<SourceText> runbooks,
      @Nullable List<SourceText> dashboards) {
    this(rules, routing, profile, runbooks, dashboards, List.of());
  }

  public MonitoringRequest(
      @Nullable JsonNode rules, @Nullable String routing, @Nullable String profile) {
    this(rules, routing, profile, null, null);
  }

  /** The files that a recording contains. */
  public static MonitoringRequest of(Recording recording) {
    return new MonitoringRequest(
        RuleField.of(recording.rules()),
        recording.routing().map(SourceText::text).orElse(null),
        recording.profile().map(SourceText::text).orElse(null));
  }

  /** The given profile, if any. */
  public Optional<MonitoringProfile> readProfile() {
    return Optional.ofNullable(profile).map(MonitoringRequest::profileOf);
  }

  private static MonitoringProfile profileOf(String text) {
    return MonitoringProfile.builtIn(text.strip())
        .orElseGet(
            () -> HttpProblem.parseFile("profile", () -> MonitoringProfile.read("profile", text)));
  }

  /** Parses the files for a scenario that has the profile. Built-in rules are adapted to it. */
  public MonitoringSetup read(Scenario scenario) {
    return read("rules", scenario);
  }

  /** Parses the files, with the rules from another field. */
  public MonitoringSetup read(String field, Scenario scenario) {
    List<SandboxDefinition.RuleText> files =
        RuleField.files(field, rules, scenario.model()).stream()
            .map(each -> RuleField.isBuiltIn(each) ? each.adaptedTo(scenario) : each)
            .toList();
    MonitoringFiles stored = stored(files);
    HttpProblem.parseFile("runbooks", () -> TeamRunbooks.read(stored.runbooks(), List.of()));
    return HttpProblem.parseFile("rules", () -> stored.read(scenario)).withRemarks(notes);
  }

  /** A cluster with every simulated system under the profile, for requests without a scenario. */
  public Scenario referenceScenario() {
    return ReferenceSeries.scenario()
        .withMonitoring(readProfile().orElse(MonitoringProfile.DEFAULT));
  }

  public void requireRules() {
    if (RuleField.isAbsent(rules)) {
      throw HttpProblem.badRequest(
          "rules is required: the contents of a rule file, a built-in name or a list of files");
    }
  }

  private MonitoringFiles stored(List<SandboxDefinition.RuleText> files) {
    return new MonitoringFiles(
        files,
        routingWithoutCredentials(),
        readProfile().flatMap(MonitoringProfile::source).map(SourceText::text).orElse(""),
        null,
        List.of(),
        null,
        validated(
            "runbooks",
            runbooks,
            file -> TeamRunbooks.validate(file.name(), file, Shell::validate)),
        validated("dashboards", dashboards, file -> GrafanaDashboard.read(file.name(), file)));
  }

  private interface Validator {
    SourceText apply(SourceText file) throws BadFileException;
  }

  private static List<SourceText> validated(
      String field, @Nullable List<SourceText> files, Validator validator) {
    List<SourceText> valid = new ArrayList<>();
    for (SourceText file : files == null ? List.<SourceText>of() : files) {
      if (file == null
          || file.name() == null
          || file.text() == null
          || !file.name().matches("\\P{Cc}{1,500}")) {
        throw HttpProblem.badRequest(field + ": each entry requires a name and a text");
      }
      valid.add(HttpProblem.parseFile(field, () -> validator.apply(file)));
    }
    return valid;
  }

  /** Empty if no routing was given. */
  public String routingWithoutCredentials() {
    String text = routing;
    return text == null
        ? ""
        : HttpProblem.parseFile("routing", () -> FoundRouting.read("routing", text)).text();
  }

  /** The rules and the routing as files to audit; none without a routing. */
  public List<RepositoryFile> audited(MonitoringSetup read) {
    return audited(read, "routing");
  }

  /** The files to audit, with another name for the routing. */
  public List<RepositoryFile> audited(MonitoringSetup read, String routingName) {
    return routing == null
        ? List.of()
        : WiringReport.filesOf(read.files().sources(), new SourceText(routingName, routing));
  }
}
