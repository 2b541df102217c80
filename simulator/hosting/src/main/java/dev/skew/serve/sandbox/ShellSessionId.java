package dev.skew.serve.sandbox;

import java.nio.charset.StandardCharsets;
import java.util.UUID;

/**
 * Sessions of the same name are separate for each role and person.
 *
 * @param person empty if unknown
 */
public record ShellSessionId(boolean trainer, String person, String name) {

  /** Replaces a long or unprintable name with its hash. */
  public static ShellSessionId of(boolean trainer, String person, String name) {
    return new ShellSessionId(
        trainer,
        person,
        name.matches("\\P{C}{0,100}")
            ? name
            : UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString());
  }
}
