package dev.skew.monitoring.repository;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A call of {@code docker run} or {@code podman run}.
 *
 * @param options the words before the image
 * @param command the words after it
 */
record DockerRun(List<String> options, String image, List<String> command) {
  private static final Pattern WORD = Pattern.compile("(?:[^\\s\"']++|\"[^\"]*+\"|'[^']*+')++");

  /** The variable that chooses between the two programs can be unknown. */
  private static final Pattern PROGRAM = Pattern.compile("(.*/)?(docker|podman|__\\w+__)");

  /** The options that have no value, or that have it in the same word. */
  private static final Pattern COMPLETE_OPTION =
      Pattern.compile(
          "--(rm|detach|init|interactive|tty|privileged|read-only|replace|publish-all"
              + "|no-healthcheck|oom-kill-disable|sig-proxy|quiet)|-[ditPq]+|--?[\\w-]+=.*");

  /** Returns empty if the line is another command, or if a placeholder may hide options. */
  static Optional<DockerRun> parse(String line) {
    List<String> words =
        WORD.matcher(line).results().map(word -> word.group().replaceAll("[\"']", "")).toList();
    int start = words.indexOf("run") + 1;
    if (start < 2 || !PROGRAM.matcher(words.get(start - 2)).matches()) {
      return Optional.empty();
    }
    int image = start;
    while (image < words.size() && words.get(image).startsWith("-")) {
      image += COMPLETE_OPTION.matcher(words.get(image)).matches() ? 1 : 2;
    }
    if (image >= words.size() || words.get(image).matches("\\$.*|__\\w+__")) {
      return Optional.empty();
    }
    return Optional.of(
        new DockerRun(
            words.subList(start, image), words.get(image), words.subList(image + 1, words.size())));
  }

  /** The values of an option, under any of its names. */
  List<String> values(List<String> names) {
    return names.stream().flatMap(name -> Flags.valuesOf(name, options).stream()).toList();
  }
}
