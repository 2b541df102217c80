package dev.skew.serve.cli;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.skew.observe.lint.Finding;
import dev.skew.observe.promql.Durations;
import dev.skew.serve.result.Words;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Reads files that people write, and lists everything that is wrong with them. */
@Command(
    name = "check",
    description = {
      "Validate scenarios, alert rules and other files without running them.",
      "",
      "Each error is reported with its file, line, column and field. The type of a file is detected"
          + " from its top-level keys. Alert rules are also linted for valid expressions that always"
          + " fire or can never fire. The exit code is 2 for errors and 1 for lint findings only."
    })
final class CheckCommand implements Callable<Integer> {

  private static final Set<String> KINDS = Set.of("rules", "scenario");

  private final Services services;
  private final Console console;

  @Parameters(
      paramLabel = "FILE",
      arity = "1..*",
      description =
          "Scenarios, rules, rule tests, Alertmanager configurations, decisions or runbooks, as"
              + " files or built-in names. May be preceded by the word rules or scenario.")
  private List<Path> files = List.of();

  @Mixin private ModelOption model = new ModelOption();

  @Mixin private TextOrJson format = new TextOrJson();

  @Option(
      names = "--scrape",
      paramLabel = "T",
      defaultValue = "15s",
      description = "Scrape interval assumed by the rule linter (default: ${DEFAULT-VALUE}).")
  private String scrape = "15s";

  CheckCommand(Services services, Console console) {
    this.services = services;
    this.console = console;
  }

  @Override
  public Integer call() throws BadInputException {
    long scrapeMillis = scrapeMillis();
    int problems = 0;
    int findings = 0;
    for (Path file : named()) {
      CheckedFile checked = CheckedFile.check(file, services.parser(), model.value(), scrapeMillis);
      problems += checked.problems().size();
      findings += checked.findings().size();
      if (format.isJson()) {
        new JsonResults(console.out(), "").line(json -> write(json, checked));
      } else {
        write(checked);
      }
    }
    console.out().flush();
    if (problems > 0 && !format.isJson()) {
      console.err().println(Words.count(problems, "problem"));
    }
    return problems > 0 ? ExitCode.BAD_INPUT : findings > 0 ? ExitCode.FAILED : ExitCode.MET;
  }

  /** Files tell by themselves what they are; who says it as well is right too. */
  private List<Path> named() {
    Path first = files.get(0);
    boolean isKind = KINDS.contains(first.toString()) && !Files.exists(first);
    return isKind && files.size() > 1 ? files.subList(1, files.size()) : files;
  }

  private long scrapeMillis() throws BadInputException {
    try {
      return Durations.parse(scrape);
    } catch (IllegalArgumentException e) {
      throw new BadInputException("--scrape must be a duration such as 15s, got " + scrape);
    }
  }

  private void write(CheckedFile checked) {
    checked.problems().forEach(console.err()::println);
    checked.findings().forEach(console.out()::println);
    if (checked.isFine()) {
      console.out().println(checked.file() + ": " + console.paint(Console.Paint.GOOD, "ok"));
    }
  }

  private static void write(JsonGenerator json, CheckedFile checked) throws IOException {
    json.writeStringField("file", checked.file().toString());
    json.writeArrayFieldStart("problems");
    for (String problem : checked.problems()) {
      json.writeString(problem);
    }
    json.writeEndArray();
    json.writeArrayFieldStart("findings");
    for (Finding finding : checked.findings()) {
      json.writeStartObject();
      json.writeStringField("check", finding.check());
      json.writeNumberField("line", finding.problem().line());
      json.writeNumberField("column", finding.problem().column());
      json.writeStringField("field", finding.problem().path());
      json.writeStringField("reason", finding.problem().message());
      json.writeStringField("better", finding.better());
      json.writeEndObject();
    }
    json.writeEndArray();
  }
}
