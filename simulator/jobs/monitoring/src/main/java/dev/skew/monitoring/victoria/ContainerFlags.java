package dev.skew.monitoring.victoria;

import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Doubt;
import dev.skew.monitoring.evidence.PartialLabels;
import dev.skew.monitoring.repository.Container;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.monitoring.repository.Flags;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The flags of a program of VictoriaMetrics. They start with one dash or two, and can be repeated.
 */
record ContainerFlags(Container container) {
  /** The values of a flag, split at commas except inside the braces of a pattern. */
  List<String> values(String name) {
    return Stream.of("-", "--")
        .flatMap(dashes -> Flags.valuesOf(dashes + name, container.arguments()).stream())
        .flatMap(value -> value.contains("{") ? Stream.of(value) : Stream.of(value.split(",", -1)))
        .toList();
  }

  boolean has(String name) {
    return container.arguments().stream()
        .map(word -> word.split("=", 2)[0])
        .anyMatch(flag -> flag.equals("-" + name) || flag.equals("--" + name));
  }

  /** Whether a switch that is off by default is on. */
  boolean isOn(String name) {
    return has(name) && values(name).stream().noneMatch(value -> value.matches("(?i)false|f|0"));
  }

  /** Whether neither a script nor variables add flags. */
  boolean areComplete() {
    return !container.hasOtherFiles() && !has("envflag.enable");
  }

  /** Reads labels from values of the form {@code name=value}. */
  PartialLabels labels(String name) {
    PartialLabels labels = PartialLabels.NONE;
    for (String pair : values(name)) {
      String[] sides = pair.split("=", 2);
      labels = sides.length == 2 ? labels.with(sides[0], sides[1]) : labels.opened();
    }
    return labels;
  }

  /** Yes without any of some flags, which can affect wiring in ways that Skew does not follow. */
  Conclusion lacks(String... names) {
    return Stream.of(names)
        .filter(this::has)
        .findFirst()
        .map(
            name ->
                Conclusion.unknown(
                    Doubt.UNINTERPRETED_KEY, container.origin().says("sets -" + name)))
        .orElse(Conclusion.YES);
  }

  /**
   * Matches paths in the container, whose working directory is the root. Two stars stand for any
   * directories.
   */
  static Predicate<String> glob(String pattern) {
    String whole = FileNames.resolve("/", pattern);
    int stars = whole.indexOf("/**/");
    if (stars < 0) {
      return FileNames.glob(whole);
    }
    return path ->
        IntStream.range(0, path.split("/", -1).length)
            .anyMatch(
                depth ->
                    FileNames.glob(
                            whole.substring(0, stars)
                                + "/*".repeat(depth)
                                + whole.substring(stars + "/**".length()))
                        .test(path));
  }
}
