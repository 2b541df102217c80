package dev.skew.setup;

import dev.skew.kernel.text.JsonObject;
import dev.skew.kernel.text.Opening;
import dev.skew.kernel.text.Paint;
import dev.skew.observe.alert.RuleSource;
import dev.skew.rehearse.assume.ComponentNames;
import dev.skew.rehearse.init.Decision;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.SourceText;
import dev.skew.runs.document.Block;
import dev.skew.runs.document.Items;
import dev.skew.runs.document.Paragraph;
import dev.skew.runs.document.Section;
import dev.skew.runs.document.Text;
import dev.skew.runs.input.BadInputException;
import dev.skew.setup.draft.Corrections;
import dev.skew.setup.draft.DraftGraph;
import dev.skew.setup.draft.Starter;
import dev.skew.setup.project.ProjectArchive;
import dev.skew.setup.project.ProjectChanges;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A drafted system, with what it assumes.
 *
 * @param read what has been read, such as {@code 2 Compose files, 1 dashboard}
 * @param draft the draft, without the user's edits of an earlier draft
 * @param stated the corrections in effect
 * @param rules the rules of each input file that has any
 * @param routing the team's Alertmanager configuration without credentials, or an assumed one
 * @param changes what was written to a local project; only the text shows it
 */
public record DraftReport(
    String read,
    Starter draft,
    Notes notes,
    List<Corrections.Stated> stated,
    List<SourceText> rules,
    Optional<String> routing,
    ProjectChanges changes) {

  private static final int FIRST_QUESTIONS = 6;
  private static final int MAX_SOURCES_IN_TEXT = 30;

  DraftReport with(ProjectChanges written) {
    return new DraftReport(read, draft, notes, stated, rules, routing, written);
  }

  /** The corrections in effect, each with its citation, as a request takes them. */
  public List<String> corrections() {
    return stated.stream().map(Corrections.Stated::text).toList();
  }

  /** The most important questions, which are the ones that every interface asks. */
  public List<Notes.Question> firstQuestions() {
    return notes.questions().stream().limit(FIRST_QUESTIONS).toList();
  }

  /** Refuses those of some corrections that the draft could not apply. */
  void requireApplied(List<String> lines) {
    List<Decision> unapplied = decisions(Decision.Kind.CORRECTION).toList();
    if (unapplied.isEmpty()) {
      return;
    }
    Scenario scenario =
        Starter.requireValid(draft.scenario(), draft.profile(), "the draft is invalid:");
    Corrections given = Corrections.parse(lines, ComponentNames.of(scenario));
    List<String> subjects = given.lines().stream().map(given::keyOf).toList();
    List<String> problems =
        unapplied.stream()
            .filter(each -> subjects.contains(given.keyOf(each.subject())))
            .map(Decision::prompt)
            .toList();
    if (!problems.isEmpty()) {
      throw new BadInputException(problems);
    }
  }

  public void writeJson(JsonObject json) {
    byte[] archive = new ProjectArchive(draft, rules, routing, corrections()).zip();
    json.put("read", read)
        .put("healthy", wasRun() ? draft.isHealthy() : null)
        .putObjects("parts", draft.graph().parts(), DraftJson::part)
        .putObjects("edges", draft.graph().edges(), DraftJson::edge)
        .put("findings", notes.findings())
        .putObjects("questions", notes.questions(), DraftJson::question)
        .put("firstQuestions", firstQuestions().size())
        .put("notes", notes.sections())
        .put("kinds", Corrections.kinds())
        .put("corrections", corrections())
        .putObjects("stated", stated, DraftJson::stated)
        .put("scenario", draft.scenario())
        .put("profile", draft.profile())
        .put("rules", rules)
        .put("builtInRules", Model.DEFAULT.ruleFiles().stream().map(RuleSource::name).toList())
        .put("routing", routing.orElse(""))
        .put("project", Base64.getEncoder().encodeToString(archive));
  }

  /** Whether the draft works, and what to confirm. The caller adds the commands to run next. */
  public Opening opening() {
    Opening opening = new Opening();
    decisions(Decision.Kind.ENVIRONMENT)
        .forEach(
            each ->
                opening.result(
                    Paint.STRONG,
                    "%s The draft is of %s; choose with %s."
                        .formatted(
                            each.prompt(),
                            each.choices().get(0).label(),
                            each.choices().stream()
                                .map(choice -> "--env " + choice.label())
                                .collect(Collectors.joining(" or ")))));
    opening.result(Paint.STRONG, conclusion());
    opening.result(
        "The end of " + Starter.SCENARIO_FILE + " lists all that it assumes and leaves out.");
    if (!notes.findings().isEmpty()) {
      opening.fix("Read %s below.".formatted(Sentences.count(notes.findings().size(), "finding")));
    }
    int questions = firstQuestions().size();
    if (questions > 0) {
      opening.fix(
          "Confirm or correct %s below, on which the results depend."
              .formatted(Sentences.count(questions, "assumption")));
    }
    return opening;
  }

  /** The details that follow the opening. */
  public List<Block> blocks() {
    List<Items.Item> files = new ArrayList<>(List.of(Items.Item.of("read " + read)));
    files.addAll(changes.items());
    return List.of(
        new Items(Items.Style.LINES, files),
        calls(),
        sources(),
        Section.of("Findings", Paragraph.all(notes.findings().stream())),
        questions());
  }

  private Section calls() {
    boolean hasOptional = draft.graph().edges().stream().anyMatch(DraftGraph.Edge::isOptional);
    return Section.of(
        hasOptional ? "Calls (? marks those that requests can do without)" : "Calls",
        Items.of(Items.Style.LINES, draft.graph().lines()));
  }

  /** Lists the sources of the calls. Calls that the user has stated come first. */
  private Section sources() {
    List<String> all =
        draft.graph().edges().stream()
            .filter(each -> !each.citation().isEmpty())
            .sorted(Comparator.comparing(each -> !each.isCorrected() && each.answers().isEmpty()))
            .map(each -> "%s:%s  %s".formatted(each.ownFrom(), each.ownTo(), each.citation()))
            .toList();
    List<String> lines = new ArrayList<>(all.stream().limit(MAX_SOURCES_IN_TEXT).toList());
    if (all.size() > lines.size()) {
      lines.add("and %d more, which --format json lists".formatted(all.size() - lines.size()));
    }
    return Section.of("Sources of the calls", Items.of(Items.Style.LINES, lines));
  }

  private Stream<Decision> decisions(Decision.Kind kind) {
    return notes.questions().stream()
        .flatMap(each -> each.decisions().stream())
        .filter(each -> each.kind() == kind);
  }

  private Section questions() {
    List<Items.Item> items =
        firstQuestions().stream()
            .map(each -> new Items.Item(Text.of(each.text()), List.of(Text.of(each.remedy()))))
            .toList();
    return Section.of(
        "Confirm these, or repeat the command with the correction",
        new Items(Items.Style.NUMBERED, items));
  }

  /** Whether the draft works, in one sentence. */
  public String conclusion() {
    if (!wasRun()) {
      return "The draft is a built-in system, and was not run.";
    }
    String subject = changes.merges().isEmpty() ? "The draft" : "The draft, without your edits,";
    return subject
        + (draft.isHealthy()
            ? " is healthy until its fault."
            : " is not healthy, even before its fault.");
  }

  /** A draft from rules alone is a built-in system, which has no graph and is not run. */
  private boolean wasRun() {
    return !draft.graph().parts().isEmpty();
  }
}
