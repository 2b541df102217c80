package dev.skew.system.pekko.process;

import java.util.List;
import java.util.Optional;

/**
 * The static method that creates a guardian, written as {@code CLASS} or {@code CLASS::METHOD}.
 *
 * @param className as the JVM names it, with a {@code $} before a nested class
 */
public record GuardianName(String className, Optional<String> method) {

  public static GuardianName parse(String text) {
    int separator = text.indexOf("::");
    return separator < 0
        ? new GuardianName(text, Optional.empty())
        : new GuardianName(
            text.substring(0, separator), Optional.of(text.substring(separator + 2)));
  }

  /**
   * The names to try: by convention, a Java class has {@code create} and a Scala object {@code
   * apply}.
   */
  public List<String> methods() {
    return method.map(List::of).orElse(List.of("create", "apply"));
  }

  @Override
  public String toString() {
    return className + method.map(name -> "::" + name).orElse("");
  }
}
