package dev.skew.serve.agent.author;

import dev.skew.kernel.text.Opening;
import dev.skew.rehearse.init.Decision;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.runs.document.Block;
import dev.skew.runs.document.Document;
import dev.skew.runs.document.Items;
import dev.skew.runs.document.Paragraph;
import dev.skew.runs.document.Section;
import dev.skew.runs.document.Text;
import dev.skew.runs.input.BadInputException;
import dev.skew.setup.DraftReport;
import dev.skew.setup.draft.Corrections;
import dev.skew.setup.draft.DraftGraph;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A draft for an assistant: all questions with their ready answers, and each call's source. */
record DraftReply(DraftReport report, Path project) {

  /** Takes the only component whose calls are listed, if there is one. */
  Document document(Optional<String> component, boolean isVerbose) {
    Opening opening = new Opening();
    opening.result(report.conclusion());
    opening.result("Read " + report.read() + ".");
    opening.result("The draft is in %s, which also keeps the answers.".formatted(project));
    opening.step(
        "Compare the calls with the source, and pass corrections and answers to answer. Then call map.");
    List<Block> blocks = new ArrayList<>();
    blocks.add(lines("Findings", report.notes().findings().stream()));
    blocks.add(questions("Open questions, the most important first", report.notes().questions()));
    blocks.add(lines("Components", graph().parts().stream().map(DraftReply::part)));
    blocks.add(lines("Calls and their sources", edges(component).map(DraftReply::call)));
    blocks.add(lines("Answers so far", report.corrections().stream()));
    blocks.add(
        lines(
            "Files in which the user's edits outrank the draft",
            report.changes().merges().stream().map(each -> each.file().toString())));
    if (isVerbose) {
      report.notes().sections().forEach((title, notes) -> blocks.add(lines(title, notes.stream())));
    }
    blocks.add(Paragraph.of("Kinds for NAME=KIND: " + String.join(", ", Corrections.kinds())));
    return new Document("Draft", opening, blocks);
  }

  private DraftGraph graph() {
    return report.draft().graph();
  }

  private static Section lines(String title, Stream<String> lines) {
    return Section.of(title, Items.of(Items.Style.LINES, lines.toList()));
  }

  static Section questions(String title, List<Notes.Question> questions) {
    List<Items.Item> items = questions.stream().map(DraftReply::question).toList();
    return Section.of(title, new Items(Items.Style.NUMBERED, items));
  }

  private static Items.Item question(Notes.Question question) {
    List<String> details =
        question.decisions().isEmpty()
            ? List.of(question.remedy())
            : question.decisions().stream().map(DraftReply::decision).toList();
    return new Items.Item(Text.of(question.text()), details.stream().map(Text::of).toList());
  }

  private static String decision(Decision decision) {
    return decision.choices().stream()
        .map(each -> String.join(" and ", each.corrections()))
        .collect(Collectors.joining(" | ", decision.prompt() + " ", ""));
  }

  private static String part(DraftGraph.Part part) {
    List<String> facts = new ArrayList<>();
    facts.add(part.product().isEmpty() ? part.role() : part.product());
    facts.add(Sentences.count(part.instances(), "instance"));
    if (part.isJob()) {
      facts.add("works on a schedule");
    }
    if (part.isAdded()) {
      facts.add("only in the simulation, so its failures are no gaps");
    }
    if (!part.name().equals(part.ownName())) {
      facts.add(part.name() + " in the names of faults");
    }
    if (!part.isReached()) {
      facts.add("NOT REACHED by any request or job");
    }
    return part.ownName() + ": " + String.join(", ", facts);
  }

  private Stream<DraftGraph.Edge> edges(Optional<String> component) {
    Stream<DraftGraph.Edge> all = graph().edges().stream();
    if (component.isEmpty()) {
      return all;
    }
    String name = nameOf(component.get());
    return all.filter(each -> each.from().equals(name) || each.to().equals(name));
  }

  private String nameOf(String component) {
    List<DraftGraph.Part> parts = graph().parts();
    return parts.stream()
        .filter(each -> each.ownName().equalsIgnoreCase(component) || each.name().equals(component))
        .findFirst()
        .map(DraftGraph.Part::name)
        .orElseThrow(
            () ->
                new BadInputException(
                    "component: the draft has no %s, but %s"
                        .formatted(
                            component,
                            String.join(
                                ", ", parts.stream().map(DraftGraph.Part::ownName).toList()))));
  }

  private static String percent(double share) {
    return BigDecimal.valueOf(100 * share)
            .round(new MathContext(3))
            .stripTrailingZeros()
            .toPlainString()
        + "%";
  }

  private static String call(DraftGraph.Edge edge) {
    String share = edge.share() < 1 ? ", " + percent(edge.share()) + " of the requests" : "";
    String citation = edge.citation().isEmpty() ? "" : ": " + edge.citation();
    return "%s:%s %s%s; %s%s"
        .formatted(
            edge.ownFrom(),
            edge.ownTo(),
            edge.isOptional() ? "optional" : "required",
            share,
            edge.isCorrected() ? "confirmed" : "unconfirmed",
            citation);
  }
}
