package dev.skew.observe.template;

import dev.skew.kernel.text.BundledText;
import dev.skew.observe.template.Parser.Parsed;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** A setting of a receiver in Alertmanager, or a file of named templates. */
public final class ReceiverTemplate {
  /** The release of an Alertmanager whose version is not known. It has every feature. */
  public static final int LATEST = Integer.MAX_VALUE;

  /** Stands for a template whose text is not known. It never fails. */
  public static final ReceiverTemplate UNREAD = parse("", LATEST);

  private static final SortedMap<String, BuiltIn> BUILT_IN = readBuiltIn();

  private final String text;
  private final int release;
  private final Parsed parsed;

  private record BuiltIn(int since, ReceiverTemplate standIn) {}

  /**
   * Why a template cannot be expanded.
   *
   * @param source the setting or the file that has the failing action
   * @param offset the position in the text of the source
   * @param missing the name that is called, if the failure is that nothing defines it
   * @param isCertain false if it depends on labels, annotations or the number of alerts
   */
  public record Failure(
      ReceiverTemplate source,
      int offset,
      String reason,
      Optional<String> missing,
      boolean isCertain) {}

  private ReceiverTemplate(String text, int release) {
    this.text = text;
    this.release = release;
    this.parsed = Parser.parse(text, name -> ReceiverFunctions.exists(name, release));
  }

  /**
   * Parses a template.
   *
   * @param release the minor version of Alertmanager, such as 28
   * @throws TemplateException with the first error and its offset
   */
  public static ReceiverTemplate parse(String text, int release) {
    return new ReceiverTemplate(text, release);
  }

  /** A default template of a release, such as {@code slack.default.title}. */
  public static Optional<ReceiverTemplate> builtIn(String name, int release) {
    return Optional.ofNullable(BUILT_IN.get(name))
        .filter(each -> each.since() <= release)
        .map(BuiltIn::standIn);
  }

  /** The names of the default templates of a release. */
  public static List<String> builtInNames(int release) {
    return BUILT_IN.keySet().stream().filter(name -> builtIn(name, release).isPresent()).toList();
  }

  private static SortedMap<String, BuiltIn> readBuiltIn() {
    SortedMap<String, BuiltIn> all = new TreeMap<>();
    for (String line : BundledText.lines(ReceiverTemplate.class, "default-templates.txt")) {
      String[] columns = (line + " ").split(" ", 3);
      all.put(columns[0], new BuiltIn(Integer.parseInt(columns[1]), parse(columns[2], LATEST)));
    }
    return all;
  }

  public String text() {
    return text;
  }

  public boolean defines(String name) {
    return parsed.definitions().containsKey(name);
  }

  /**
   * Tries it on a notification, and returns a certain failure, or else the first possible one.
   *
   * @param library finds the source of a named template
   */
  public Optional<Failure> failureOn(
      SampleNotification sample, Function<String, Optional<ReceiverTemplate>> library) {
    return new DryRun(this, sample, release, library).run(parsed.nodes());
  }

  /** A file is also a template of its own name. */
  List<Node> bodyOf(String name) {
    return parsed.definitions().getOrDefault(name, parsed.nodes());
  }

  boolean isBuiltIn() {
    return BUILT_IN.values().stream().anyMatch(each -> each.standIn().equals(this));
  }
}
