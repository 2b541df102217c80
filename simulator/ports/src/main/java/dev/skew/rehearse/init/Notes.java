package dev.skew.rehearse.init;

import dev.skew.kernel.text.YamlWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** What a draft assumes and what it leaves out. Items with the same topic share a line. */
public final class Notes {

  private static final int MAX_LINE_LENGTH = 700;
  private static final int MAX_QUESTION_LENGTH = 160;
  private static final int MAX_ITEM_LENGTH = 200;

  private final Map<String, Set<String>> assumed = new LinkedHashMap<>();
  private final Map<String, Set<String>> omitted = new LinkedHashMap<>();
  private final Map<String, Set<String>> asked = new LinkedHashMap<>();
  private final Map<String, Question> questions = new LinkedHashMap<>();
  private final Set<String> findings = new LinkedHashSet<>();

  /**
   * An assumption that changes results, for the user to confirm.
   *
   * @param weight how much it changes them, from 0 to 100
   * @param remedy the option or the edit that corrects it
   * @param decisions the items that a correction can settle
   */
  public record Question(int weight, String text, String remedy, List<Decision> decisions) {}

  /**
   * Asks the user to confirm something. Items with the same topic share a question, which has the
   * weight and the remedy of the first.
   */
  public void ask(int weight, String topic, String remedy, String... items) {
    ask(weight, topic, remedy, List.of(), items);
  }

  /** Asks the user to confirm something, and offers ready answers for these items. */
  public void ask(int weight, String topic, String remedy, Decision decision, String... items) {
    ask(weight, topic, remedy, List.of(decision), items);
  }

  private void ask(
      int weight, String topic, String remedy, List<Decision> decisions, String... items) {
    String shownRemedy = YamlWriter.oneLine(remedy, MAX_LINE_LENGTH);
    questions
        .computeIfAbsent(
            add(asked, topic, items),
            line -> new Question(weight, line, shownRemedy, new ArrayList<>()))
        .decisions
        .addAll(decisions);
  }

  /** The most important first. */
  public List<Question> questions() {
    return questions.values().stream()
        .map(
            each ->
                new Question(
                    each.weight,
                    line(each.text, asked.getOrDefault(each.text, Set.of()), MAX_QUESTION_LENGTH),
                    each.remedy,
                    each.decisions.stream().distinct().toList()))
        .sorted(Comparator.comparing(each -> -each.weight))
        .toList();
  }

  /** Reports a defect of the system that the inputs describe. */
  public void report(String finding) {
    findings.add(YamlWriter.oneLine(finding, MAX_LINE_LENGTH));
  }

  public List<String> findings() {
    return List.copyOf(findings);
  }

  public void assume(String topic, String... items) {
    add(assumed, topic, items);
  }

  public void omit(String topic, String... items) {
    add(omitted, topic, items);
  }

  /** The lines under each heading that has any. */
  public Map<String, List<String>> sections() {
    Map<String, List<String>> sections = new LinkedHashMap<>();
    sections.put("Assumed", lines(assumed));
    sections.put("Not modeled", lines(omitted));
    sections.values().removeIf(List::isEmpty);
    return sections;
  }

  /** Writes the findings, the questions and the sections as comments. */
  public void writeTo(YamlWriter yaml) {
    Map<String, List<String>> all = new LinkedHashMap<>();
    all.put("Findings", findings());
    all.put(
        "To confirm",
        questions().stream().map(each -> each.text + " (" + each.remedy + ")").toList());
    all.putAll(sections());
    all.values().removeIf(List::isEmpty);
    all.forEach(
        (heading, lines) -> {
          yaml.comment("").comment(heading + ":");
          lines.forEach(line -> yaml.comment("- " + line));
        });
  }

  /** Returns the topic as it is shown. */
  private static String add(Map<String, Set<String>> notes, String topic, String... items) {
    String line = YamlWriter.oneLine(topic, 400);
    Set<String> all = notes.computeIfAbsent(line, key -> new LinkedHashSet<>());
    Stream.of(items).forEach(item -> all.add(YamlWriter.oneLine(item, MAX_ITEM_LENGTH)));
    return line;
  }

  private static List<String> lines(Map<String, Set<String>> notes) {
    return notes.entrySet().stream()
        .map(each -> line(each.getKey(), each.getValue(), MAX_LINE_LENGTH))
        .toList();
  }

  private static String line(String topic, Set<String> items, int length) {
    StringBuilder line = new StringBuilder(topic);
    int shown = 0;
    for (String item : items) {
      if (shown > 0 && line.length() > length) {
        return line + " and " + (items.size() - shown) + " more";
      }
      line.append(shown++ == 0 ? ": " : ", ").append(item);
    }
    return line.toString();
  }
}
