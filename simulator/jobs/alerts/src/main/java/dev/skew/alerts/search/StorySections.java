package dev.skew.alerts.search;

import dev.skew.alerts.search.FindingStory.HarmedWrite;
import dev.skew.rehearse.writes.WriteDiagram;
import dev.skew.rehearse.writes.WriteSummary;
import dev.skew.runs.document.Paragraph;
import dev.skew.runs.document.Section;
import dev.skew.runs.result.DisplayText;
import dev.skew.world.check.AcknowledgedWrite;
import dev.skew.world.check.LostUpdate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The parts of a finding's story that follow its events. */
final class StorySections {

  private StorySections() {}

  static List<Section> of(FindingStory story) {
    List<Section> sections = new ArrayList<>();
    sections.add(Section.of("Evidence:", Paragraph.all(story.evidence().stream())));
    story.write().map(StorySections::write).ifPresent(sections::add);
    story.update().map(StorySections::update).ifPresent(sections::add);
    sections.add(Section.of("In the whole run:", Paragraph.all(story.losses().stream())));
    return sections;
  }

  private static Section write(HarmedWrite write) {
    WriteSummary summary = write.summary();
    String key = summary.id().key();
    String request =
        summary.value().map(value -> "wrote " + key + " = " + value).orElse("deleted " + key);
    String time =
        write.acknowledgedNanos().isPresent()
            ? " at " + clock(write.acknowledgedNanos().getAsLong())
            : "";
    List<String> sentences = new ArrayList<>();
    sentences.add(
        "%s %s, and %s acknowledged it%s."
            .formatted(summary.origin().client(), request, summary.origin().server(), time));
    sentences.addAll(write.explanation());
    if (summary.fate() == WriteSummary.Fate.LOST) {
      sentences.addAll(replacements(write.replicas()));
    }
    return Section.of(write.headline(), Paragraph.of(String.join(" ", sentences)));
  }

  private static Section update(FindingStory.HarmedUpdate harmed) {
    LostUpdate update = harmed.loss();
    AcknowledgedWrite write = update.write();
    String acknowledged =
        "%s updated %s to %s, which was acknowledged at %s."
            .formatted(
                write.client(), write.key(), update.value(), clock(write.acknowledgedNanos()));
    String replaced =
        update
            .overwrite()
            .map(
                each ->
                    "%s replaced it with %s, from a read that began at %s and a write that began at %s."
                        .formatted(
                            each.client(),
                            each.value(),
                            clock(each.readNanos()),
                            clock(each.writeNanos())))
            .orElseGet(() -> "It was gone at " + clock(update.atNanos()) + ".");
    return Section.of(
        "Lost update: " + update.cause().phrase(),
        List.of(
            Paragraph.of(acknowledged + " " + replaced),
            Paragraph.of("Remedy: " + harmed.remedy())));
  }

  private static String clock(long nanos) {
    return DisplayText.clock(nanos).strip();
  }

  private static List<String> replacements(List<WriteDiagram.Server> replicas) {
    Map<List<String>, String> namesByValues =
        replicas.stream()
            .collect(
                Collectors.groupingBy(
                    WriteDiagram.Server::values,
                    LinkedHashMap::new,
                    Collectors.mapping(each -> each.node().name(), Collectors.joining(", "))));
    List<String> sentences = new ArrayList<>();
    namesByValues.forEach(
        (values, names) ->
            sentences.add(
                "Afterward, %s had %s."
                    .formatted(
                        names, values.isEmpty() ? "no value" : String.join(" and ", values))));
    return sentences;
  }
}
