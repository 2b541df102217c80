package dev.skew.serve.cli.alert;

import dev.skew.alerts.TuneRequest;
import dev.skew.alerts.TuneTarget;
import dev.skew.kernel.text.JsonObject;
import dev.skew.kernel.text.JsonText;
import dev.skew.map.report.MapCommands;
import dev.skew.monitoring.input.ChartTemplate;
import dev.skew.monitoring.input.RuleFiles;
import dev.skew.monitoring.repository.RepositoryFile;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.alert.RuleRedaction;
import dev.skew.observe.alert.RuleSource;
import dev.skew.project.FilesUsed;
import dev.skew.project.WiringReport;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.SourceText;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.ScenarioFile;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.job.AuditDigest;
import dev.skew.serve.job.ClientOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Writes the inputs of {@code tune} as the body of {@code POST /api/tunings}. */
record TuningSubmission(
    TuneInputs inputs,
    TuneOutputs outputs,
    MapCommands commands,
    FilesUsed files,
    Console console) {
  TuningSubmission {
    if (outputs.rulePath().isPresent()) {
      inputs.rules().templates().forEach(TuningSubmission::refuseTemplate);
      inputs.rules().sources().forEach(TuningSubmission::requireOnlyRules);
    }
  }

  private static void refuseTemplate(ChartTemplate template) {
    throw new BadInputException(
        template.name()
            + ": a server cannot change the values of a chart; remove --write or --server");
  }

  /** A server edits files without their other resources, which {@code --write} would then lose. */
  private static void requireOnlyRules(RuleSource file) {
    if (!RuleRedaction.apply(file.text()).equals(file.text())) {
      throw new BadInputException(
          file.name()
              + ": has more than rules, and a server receives only those; remove --write or --server");
    }
  }

  /** The body as JSON. */
  String body(boolean usesCache, @Nullable Integer jobs) {
    return JsonText.object(
        json -> {
          writeFiles(json);
          writeTarget(json);
          writeSeeds(json);
          writeOptions(json);
          json.put("cache", usesCache)
              .put("jobs", jobs)
              .put("format", outputs.format().name().toLowerCase(Locale.ROOT))
              .put("details", outputs.isDetailed())
              .put("export", outputs.exportPath().isPresent())
              .put("client", client());
        });
  }

  private void writeFiles(JsonObject json) {
    json.putUnlessEmpty("rules", redacted(inputs.rules()))
        .putIfPresent("against", inputs.against().map(TuningSubmission::redacted))
        .putIfPresent("routing", inputs.routing().map(this::routingText))
        .putIfPresent("profile", inputs.profile());
    if (inputs.auditsProject()) {
      json.put("monitoring", audited().stream().map(TuningSubmission::upload).toList());
      console.note(
          "sending %s of the project's monitoring for the audit, with any credentials; the server does not store them"
              .formatted(Sentences.count(audited().size(), "file")));
    }
  }

  private static List<SourceText> redacted(RuleFiles files) {
    return files.sources().stream()
        .map(each -> SourceText.ofRules(each.name(), each.text()))
        .toList();
  }

  /** Without the directories that could not be listed, such as the volume of a database. */
  private List<RepositoryFile> audited() {
    return inputs.auditsProject()
        ? inputs.request().monitoring().stream()
            .filter(each -> !Files.isDirectory(Path.of(each.name())))
            .toList()
        : List.of();
  }

  private static SourceText upload(RepositoryFile file) {
    try {
      return new SourceText(file.name(), file.content().get());
    } catch (BadInputException e) {
      throw new BadInputException(
          e.getMessage() + "; take it out of the project's monitoring, or remove --server");
    }
  }

  /** Leaves out the credentials, unless the report would then have another audit. */
  private String routingText(SourceText file) {
    SourceText redacted =
        new SourceText(file.name(), inputs.request().routing().orElseThrow().text());
    if (inputs.auditsProject() || auditWith(redacted).equals(auditWith(file))) {
      return redacted.text();
    }
    console.note(
        "sending %s for the audit, with any credentials; the server does not store them"
            .formatted(file.name()));
    return file.text();
  }

  private String auditWith(SourceText routing) {
    return AuditDigest.of(WiringReport.filesOf(inputs.rules().sources(), routing));
  }

  private void writeTarget(JsonObject json) {
    TuneTarget target = inputs.request().target();
    json.putIfPresent("model", inputs.model().map(Model::number));
    if (target instanceof TuneTarget.OwnSystem own) {
      json.put("system", text(own.system()))
          .putIfPresent("againstSystem", own.earlier().map(TuningSubmission::text))
          .put("adopt", own.adopts());
    } else if (target instanceof TuneTarget.Timelines timelines) {
      json.put("scenario", timelines.scenarios().stream().map(TuningSubmission::text).toList());
    } else if (target instanceof TuneTarget.Automatic automatic) {
      json.put("adopt", automatic.adopts());
    }
  }

  /** A server takes a text without a line break for a name. */
  private static String text(ScenarioFile file) {
    return file.text().contains("\n") ? file.text() : file.text() + "\n";
  }

  private void writeSeeds(JsonObject json) {
    TuneRequest request = inputs.request();
    json.put("firstSeed", request.seeds().first()).put("lastSeed", request.seeds().last());
    request
        .noise()
        .quietSeeds()
        .ifPresent(
            seeds -> json.put("firstQuietSeed", seeds.first()).put("lastQuietSeed", seeds.last()));
  }

  /** The text of the system already has the answers of {@code --set}. */
  private void writeOptions(JsonObject json) {
    inputs.request().options().toJson().remove(List.of("set")).forEachEntry(json::put);
  }

  private ClientOptions client() {
    ClientOptions.Names names =
        new ClientOptions.Names(
            inputs.request().rules().name(),
            inputs.request().against().map(RuleFile::name).orElse(""),
            inputs.routing().map(SourceText::name).orElse(""),
            audited().stream().map(RepositoryFile::path).toList(),
            outputs
                .exportPath()
                .map(directory -> new TuneExport(directory).testedNames(inputs.rules()))
                .orElse(List.of()));
    return new ClientOptions(
        commands.program(),
        commands.arguments(),
        files.line(),
        names,
        Math.min(console.columns(), ClientOptions.MAX_COLUMNS),
        console.colors(),
        outputs.hasHtmlReport(),
        outputs.writesRules());
  }
}
