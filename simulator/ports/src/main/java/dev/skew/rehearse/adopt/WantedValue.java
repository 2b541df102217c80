package dev.skew.rehearse.adopt;

import dev.skew.observe.telemetry.LabelMatcher;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds values for a label that satisfy all matchers on it. */
record WantedValue(List<LabelMatcher> matchers) {
  /** The value of a label that is only required to exist, or not to have certain values. */
  static final String ANY = "example";

  /** Stands for the part that tells several values apart. */
  static final String PART = "${1}";

  private static final Pattern PLACEHOLDER = Pattern.compile("\\$|\\{\\{|<.*>");

  /** Whether a value is a variable of a template that was not rendered. */
  private static boolean isPlaceholder(String value) {
    return PLACEHOLDER.matcher(value).find();
  }

  static boolean isPlaceholder(LabelMatcher matcher) {
    // In a regular expression, a final dollar sign is an anchor.
    boolean isRegex = matcher.kind() == LabelMatcher.Kind.MATCH;
    return isPlaceholder(isRegex ? matcher.value().replaceFirst("\\$$", "") : matcher.value());
  }

  boolean accepts(String value) {
    return matchers.stream().allMatch(each -> each.matches(value));
  }

  /** The matchers that ask for values, instead of excluding some. */
  List<LabelMatcher> positiveMatchers() {
    return matchers.stream().filter(each -> !each.isNegated()).toList();
  }

  /** A copy that also excludes the values that an expression matches. */
  WantedValue without(String label, String regex) {
    LabelMatcher excluded = LabelMatcher.of(LabelMatcher.Kind.NO_MATCH, label, regex);
    return new WantedValue(Stream.concat(matchers.stream(), Stream.of(excluded)).toList());
  }

  /** A single value. */
  Optional<String> constant() {
    return examples()
        .flatMap(
            each ->
                Stream.of(filled(each, "", "x"), filled(each, ANY, ANY), filled(each, "0", "0")))
        .filter(each -> !each.isEmpty() && accepts(each))
        .findFirst();
  }

  /** A template that keeps suffixes such as those of pods, and is accepted with all of these. */
  Optional<String> withSuffix(List<String> suffixes) {
    return examples()
        .flatMap(each -> Stream.concat(prefixes(filled(each, "", "x")), wildcards(each)))
        .filter(each -> acceptsAll(each, suffixes))
        .findFirst();
  }

  /** A template that contains a host name. */
  Optional<String> withHost(String host) {
    return examples()
        .flatMap(each -> each.equals(ANY) ? Stream.of(PART) : wildcards(each))
        .filter(each -> acceptsAll(each, List.of(host)))
        .findFirst();
  }

  /** A template in which one digit is the number of a machine. */
  Optional<String> withNumber() {
    return constant().stream()
        .flatMap(
            value ->
                IntStream.iterate(value.length() - 1, i -> i >= 0, i -> i - 1)
                    .filter(i -> Character.isDigit(value.charAt(i)))
                    .mapToObj(i -> value.substring(0, i) + PART + value.substring(i + 1)))
        .filter(each -> acceptsAll(each, List.of("0", "1", "2")))
        .findFirst();
  }

  private boolean acceptsAll(String template, List<String> parts) {
    return parts.stream().allMatch(part -> accepts(template.replace(PART, part)));
  }

  private Stream<String> examples() {
    return Stream.concat(
            matchers.stream()
                .flatMap(
                    each ->
                        switch (each.kind()) {
                          case EQUAL -> Stream.of(each.value());
                          case MATCH -> RegexExamples.of(each.value()).stream();
                          default -> Stream.empty();
                        }),
            Stream.of(ANY))
        .filter(each -> !isPlaceholder(each));
  }

  private static String filled(String example, String atEdges, String inside) {
    return example
        .replaceAll("^\0(?![-_./])|(?<![-_./])\0$", atEdges)
        .replace(RegexExamples.WILDCARD, inside);
  }

  /** The name, and then ever fewer of its words, each followed by the part. */
  private static Stream<String> prefixes(String name) {
    return IntStream.iterate(name.length(), i -> i > 0, i -> name.lastIndexOf('-', i - 1))
        .filter(i -> name.charAt(i - 1) != '-')
        .mapToObj(i -> name.substring(0, i) + PART);
  }

  /** The example with the part in place of its last wildcard. */
  private static Stream<String> wildcards(String example) {
    int last = example.lastIndexOf(RegexExamples.WILDCARD);
    return last < 0
        ? Stream.empty()
        : Stream.of("", "x")
            .map(
                fill ->
                    filled(
                        example.substring(0, last) + PART + example.substring(last + 1),
                        fill,
                        "x"));
  }
}
