package dev.skew.rehearse.incident.sheet;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What the name of a series says about it.
 *
 * @param service empty if it names none
 * @param signal a kind of {@code words.txt}; empty if it names none, or another quantity
 * @param words the words that describe the signal, in lowercase
 */
record SeriesName(String service, String signal, List<String> words) {
  private static final String[] SIGNALS = {
    "cpu", "memory", "errors", "success", "latency", "traffic"
  };
  private static final String[] REFINEMENTS = {
    "percentile", "number", "status", "ratio", "rate", "filler"
  };
  private static final Pattern WORD =
      Pattern.compile("(?:req|requests?|ops|errors?|err)/(?:s|sec|m|min)\\b|%|[\\p{L}\\d#./-]+");

  /** What Grafana appends to the title of a panel. */
  private static final Pattern EXPORT_SUFFIX =
      Pattern.compile("-data-(as-|\\d{4}).*|(\\.[a-z]{2,3}){1,2}$");

  /** The words of a file's name that describe its series. Directories never count. */
  static List<String> ofFile(String path) {
    String name = path.substring(Math.max(path.lastIndexOf('/'), path.lastIndexOf('\\')) + 1);
    return parts(split(EXPORT_SUFFIX.matcher(name).replaceFirst(""))).stream()
        .filter(word -> !SheetWords.is(word, "number", "status") || word.equals("5xx"))
        .filter(word -> !word.matches("times?"))
        .toList();
  }

  /**
   * Splits a name into a service and a signal.
   *
   * @param labeled the service that a label names; can be empty
   * @param title the words of the file's name, which apply if the name has no signal
   */
  static SeriesName of(String text, String labeled, List<String> title) {
    List<String> words = split(text);
    if (!labeled.isEmpty()) {
      return of(labeled, parts(words), title);
    }
    SeriesName whole = byEnds(words, title);
    return whole.signal.isEmpty() ? byEnds(parts(words), title) : whole;
  }

  private static SeriesName of(String service, List<String> own, List<String> title) {
    List<String> words = new ArrayList<>(own);
    if (signalOf(own).isEmpty() || signalOf(own).equals(signalOf(title))) {
      words.addAll(title);
    }
    String signal = signalOf(words);
    if (signal.isEmpty() && has(words, "percentile")) {
      signal = "latency";
    }
    // In Kubernetes, "CPU requests" are reservations.
    boolean isOther =
        has(words, "other") || (signal.matches("cpu|memory") && own.contains("requests"));
    return new SeriesName(service, isOther ? "other" : signal, words);
  }

  /** The signal is at the end, or else at the start, so "load-generator cpu" keeps its service. */
  private static SeriesName byEnds(List<String> words, List<String> title) {
    int end = words.size();
    while (end > 0 && describes(words.get(end - 1))) {
      end--;
    }
    // A status ends the name of the service, whatever remarks follow it.
    for (int i = end - 1; i > 0; i--) {
      end = SheetWords.is(words.get(i), "status") && !describes(words.get(i - 1)) ? i : end;
    }
    boolean hasSignal = !signalOf(parts(words.subList(end, words.size()))).isEmpty();
    int start = 0;
    while (start < end
        && (hasSignal
            ? SheetWords.is(words.get(start), "percentile")
            : describes(words.get(start)))) {
      start++;
    }
    List<String> rest = words.subList(start, end);
    List<String> own = new ArrayList<>(words.subList(0, start));
    own.addAll(words.subList(end, words.size()));
    rest.stream().filter(word -> SheetWords.is(word, "other")).forEach(own::add);
    String service = ServiceNames.of(String.join("-", rest));
    boolean isService =
        !SheetWords.is(service, "generic") && rest.stream().noneMatch(word -> word.contains("/"));
    return of(isService ? service : "", parts(own), title);
  }

  private static boolean describes(String word) {
    return parts(List.of(word)).stream()
        .allMatch(
            part ->
                SheetWords.is(part, SIGNALS)
                    || SheetWords.is(part, REFINEMENTS)
                    || SheetWords.unit(part).isPresent());
  }

  private static List<String> split(String text) {
    String plain =
        text.toLowerCase(Locale.ROOT)
            .replaceAll("\\bno[nt][- ]?5xx", "2xx")
            .replaceAll("\\bno[nt][- ]?2xx", "failed")
            .replaceFirst("^([\\w-]+)\\.[\\w-]+ : ", "$1 ") // Istio's "workload.namespace : status"
            .replaceAll("per[ _](second|minute)", "req/$1")
            .replace("/second", "/s")
            .replace("/minute", "/m");
    return WORD.matcher(plain).results().map(MatchResult::group).toList();
  }

  /** Splits words further at hyphens, and at dots and slashes between words. */
  private static List<String> parts(List<String> words) {
    return words.stream()
        .flatMap(
            word ->
                SheetWords.unit(word).isPresent()
                    ? Stream.of(word)
                    : Stream.of(word.split("-|[./](?=\\p{L})")))
        .filter(part -> !part.isEmpty())
        .toList();
  }

  private static String signalOf(List<String> words) {
    return Stream.of(SIGNALS).filter(kind -> has(words, kind)).findFirst().orElse("");
  }

  private static boolean has(List<String> words, String kind) {
    return words.stream().anyMatch(word -> SheetWords.is(word, kind));
  }

  /** The first word of one of the kinds; empty if there is none. */
  String first(String... kinds) {
    return words.stream().filter(word -> SheetWords.is(word, kinds)).findFirst().orElse("");
  }

  Stream<SheetWords.Unit> units() {
    return words.stream().flatMap(word -> SheetWords.unit(word).stream());
  }
}
