package dev.skew.monitoring.schema;

import dev.skew.monitoring.evidence.Objection;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Version;
import java.util.Optional;

/**
 * The program that reads a configuration.
 *
 * @param name the name, as the subject of a sentence, such as {@code Prometheus}
 * @param version if it is empty, the keys of every version are accepted
 * @param isStrict whether it refuses a key that it does not have, instead of ignoring it
 */
public record Program(String name, Optional<Version> version, boolean isStrict) {
  public static Program strict(String name, Optional<Version> version) {
    return new Program(name, version, /* isStrict= */ true);
  }

  public static Program lenient(String name) {
    return new Program(name, Optional.empty(), /* isStrict= */ false);
  }

  /** Returns false if the version is not known. */
  public boolean isAtLeast(int major, int minor) {
    return version.filter(each -> each.isAtLeast(major, minor)).isPresent();
  }

  /** Returns false if the version is not known. */
  public boolean isBefore(int major, int minor) {
    return version.isPresent() && !isAtLeast(major, minor);
  }

  /** An objection whose message goes on after "Prometheus 3.5 refuses". */
  public Objection refuses(Origin place, String what, String fix) {
    return Objection.Kind.REFUSED.at(place, this + " refuses " + what, fix);
  }

  @Override
  public String toString() {
    return name + version.map(each -> " " + each).orElse("");
  }
}
