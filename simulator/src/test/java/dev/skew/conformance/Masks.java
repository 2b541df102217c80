package dev.skew.conformance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** Replaces the parts of a system's output that differ between runs, such as generated names. */
record Masks(List<Mask> masks) {

  record Mask(String replacement, Pattern pattern) {}

  /** Reads lines of a replacement and a regular expression. The file is optional. */
  static Masks read(Path file) throws IOException {
    List<String> lines = Files.exists(file) ? Files.readAllLines(file) : List.of();
    return new Masks(
        lines.stream()
            .filter(line -> !line.startsWith("#"))
            .map(line -> line.split(" ", 2))
            .map(words -> new Mask(words[0], Pattern.compile(words[1])))
            .toList());
  }

  String apply(String line) {
    String masked = line;
    for (Mask mask : masks) {
      masked = mask.pattern().matcher(masked).replaceAll(mask.replacement());
    }
    return masked;
  }
}
