package dev.skew.rehearse.incident.draft;

import dev.skew.rehearse.incident.draft.SystemTerms.Setting;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Recognizes the names of hosts, services and systems. */
final class HostNames {

  private static final Pattern SERVICE =
      Pattern.compile("svc-[a-z-]{1,30}[a-z]|[a-z][a-z-]{0,30}-(?:svc|service|api|gw|gateway)");
  private static final Pattern PARTS = Pattern.compile("[^a-z]+");

  private HostNames() {}

  static boolean isHost(String word) {
    String name = shorten(word);
    int length = name.length();
    if (length < 3 || length > 63) {
      return false;
    }
    boolean endsWithNumber =
        Character.isDigit(name.charAt(length - 1)) || Character.isDigit(name.charAt(length - 2));
    boolean endsWithLetter = name.charAt(length - 2) == '-'; // as in node-a
    if (name.contains("_") || !(endsWithNumber || endsWithLetter)) {
      return false;
    }
    String first = PARTS.split(name, 2)[0];
    return groupOf(name).isPresent()
        || Words.is("machine-prefix", first)
        || (endsWithNumber
            && (first.length() >= 3 || name.indexOf('-') == 2)
            && !Words.is("other-thing", first));
  }

  /** A host name without the domain. */
  static String shorten(String host) {
    int dot = host.indexOf('.');
    return dot < 0 || Character.isDigit(host.charAt(0)) ? host : host.substring(0, dot);
  }

  static boolean isService(String word) {
    return SERVICE.matcher(word).matches() && !word.equals("self-service");
  }

  /** The simulated role that represents a product, or {@link SystemTerms#DATABASE}. */
  static Optional<String> systemOf(String word) {
    return SystemTerms.findOrDatabase(each -> each.isCalled(word)).map(SystemTerms::role);
  }

  private static Optional<SystemTerms> systemInHostName(String part) {
    return SystemTerms.findOrDatabase(
        each -> each.isCalled(part) || each.words(Setting.HOST_NAMES).contains(part));
  }

  /** What the hosts of one cluster have in common, such as "kv" in kv-7; empty for "node-7". */
  static String stem(String host) {
    String stem = host.replaceFirst("-[a-z]\\d*$|[-.\\d]+[a-z]?$", "");
    return Words.is("machine-prefix", stem) ? "" : stem;
  }

  /** The role that a host's name implies, or {@link SystemTerms#DATABASE}. */
  static Optional<String> groupOf(String host) {
    List<String> parts = List.of(PARTS.split(host));
    return parts.stream()
        .filter(any -> parts.stream().noneMatch(part -> Words.is("companion", part)))
        .flatMap(part -> systemInHostName(part).stream())
        .min(Comparator.comparing(each -> each.has(Setting.WEAK_HOST_NAMES)))
        .map(SystemTerms::role);
  }

  /** Whether a word or host name belongs to a system that Skew does not simulate. */
  static boolean isUnsimulated(String name) {
    return Stream.of(PARTS.split(name)).anyMatch(Vocabulary.STANDARD::isUnsimulated)
        && groupOf(name).isEmpty();
  }
}
