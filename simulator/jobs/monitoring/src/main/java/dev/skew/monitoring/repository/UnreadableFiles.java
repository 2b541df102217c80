package dev.skew.monitoring.repository;

import dev.skew.monitoring.evidence.Origin;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Tells what a file that cannot be opened as text is about. Only its name and its legible keys
 * count, so that an encrypted file of credentials casts no doubt on the monitoring beside it.
 */
final class UnreadableFiles {

  private static final Pattern CONTROL_CHARACTER = Pattern.compile("[\\x01-\\x08\\x0e-\\x1a]");

  /** A word in the name of a file, and the subject that it suggests. */
  private record Hint(Pattern word, Subject subject) {
    Hint(String word, Subject subject) {
      this(Pattern.compile("(?i)(?<![a-z])(" + word + ")(?![a-z])"), subject);
    }
  }

  private static final List<Hint> HINTS =
      List.of(
          new Hint("(prometheus)?rules?|alerts?", Subject.RULES),
          new Hint("prometheus", Subject.PROMETHEUS),
          new Hint("prometheus", Subject.OPERATED_SERVER),
          new Hint("(service|pod)-?monitors?|scrape(config)?s?", Subject.MONITORS),
          new Hint("alertmanager(config)?", Subject.ROUTING),
          new Hint("contact-?points?|datasources?", Subject.GRAFANA));

  private UnreadableFiles() {}

  static UnreadFile describe(RepositoryFile file, String problem) {
    Optional<String> legible = file.legibleStart();
    Set<Subject> subjects = EnumSet.noneOf(Subject.class);
    boolean isBinary = legible.filter(CONTROL_CHARACTER.asPredicate()).isPresent();
    if (legible.isPresent() && !isBinary) {
      subjects.addAll(Subject.of(legible.get()));
    }
    suggestedBy(FileNames.last(file.name())).forEach(subjects::add);
    return new UnreadFile(
        Origin.stated(file.name(), 1),
        subjects,
        UnreadFile.Cause.UNREADABLE,
        isBinary ? file.name() + ": encrypted or binary" : problem);
  }

  private static Stream<Subject> suggestedBy(String name) {
    return HINTS.stream().filter(each -> each.word.matcher(name).find()).map(Hint::subject);
  }
}
