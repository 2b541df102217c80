package dev.skew.rehearse.drill;

import dev.skew.kernel.text.Keyword;
import dev.skew.world.fault.Quantities;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A status update as a responder enters it; null for a field that is left out. */
public record UpdateRequest(
    String text, @Nullable String impact, @Nullable String status, @Nullable String next) {

  private static final List<String> OPTIONS = List.of("--impact", "--status", "--next");
  private static final Duration MIN_NEXT = Duration.ofSeconds(1);
  private static final Duration MAX_NEXT = Duration.ofHours(24);

  /**
   * Reads the arguments of the shell command. Every word but its options is text, as is all after
   * {@code --}.
   */
  static UpdateRequest parse(List<String> words) throws DrillInputException {
    Map<String, String> options = new TreeMap<>();
    List<String> text = new ArrayList<>();
    Iterator<String> rest = words.iterator();
    while (rest.hasNext()) {
      String word = rest.next();
      String[] parts = word.split("=", 2);
      if (word.equals("--") && text.isEmpty() && rest.hasNext()) {
        rest.forEachRemaining(text::add);
      } else if (!OPTIONS.contains(parts[0])) {
        text.add(word);
      } else if (parts.length == 2) {
        options.put(parts[0], parts[1]);
      } else if (rest.hasNext()) {
        options.put(word, rest.next());
      } else {
        throw new DrillInputException(List.of(word + " needs a value, as in " + Remark.EXAMPLE));
      }
    }
    return new UpdateRequest(
        String.join(" ", text),
        options.get("--impact"),
        options.get("--status"),
        options.get("--next"));
  }

  /** Validates the fields of an update that is posted at this time. */
  UpdateFacts factsAt(long atNanos) throws DrillInputException {
    List<String> problems = new ArrayList<>();
    UpdateFacts facts =
        new UpdateFacts(
            choice("impact", impact, UserImpact.Level.values(), problems),
            choice("status", status, UpdateFacts.Status.values(), problems),
            nextAtNanos(atNanos, problems));
    if (!problems.isEmpty()) {
      throw new DrillInputException(problems);
    }
    return facts;
  }

  private static <E extends Keyword> @Nullable E choice(
      String field, @Nullable String word, E[] values, List<String> problems) {
    if (word == null) {
      return null;
    }
    for (E each : values) {
      if (each.label().equalsIgnoreCase(word)) {
        return each;
      }
    }
    String labels = Stream.of(values).map(Keyword::label).collect(Collectors.joining(", "));
    problems.add(
        "%s must be one of %s, got \"%s\"".formatted(field, labels, Remark.shortened(word)));
    return null;
  }

  private @Nullable Long nextAtNanos(long atNanos, List<String> problems) {
    if (next == null) {
      return null;
    }
    Optional<Duration> delay =
        duration(next)
            .filter(each -> each.compareTo(MIN_NEXT) >= 0 && each.compareTo(MAX_NEXT) <= 0);
    if (delay.isEmpty()) {
      problems.add(
          "next must be a duration from 1s to 24h, such as 10m, got \"%s\""
              .formatted(Remark.shortened(next)));
      return null;
    }
    return atNanos + delay.get().toNanos();
  }

  private static Optional<Duration> duration(String word) {
    try {
      return Optional.of(Quantities.duration(word));
    } catch (IllegalArgumentException | ArithmeticException e) {
      return Optional.empty();
    }
  }
}
