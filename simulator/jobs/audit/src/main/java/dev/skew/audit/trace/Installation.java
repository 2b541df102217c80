package dev.skew.audit.trace;

import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Version;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What the files say about one place where an exporter runs.
 *
 * @param isFork whether its image comes from someone who may have changed its metrics
 * @param settings its flags, and the names of its variables or of their sources; empty unless all
 *     are known
 */
record Installation(
    Origin origin, boolean isFork, Optional<Version> version, Optional<List<String>> settings) {

  static Installation unseen(Origin origin) {
    return new Installation(origin, /* isFork= */ false, Optional.empty(), Optional.empty());
  }

  boolean mayHave(Pattern setting) {
    return settings.map(all -> all.stream().anyMatch(setting.asPredicate())).orElse(true);
  }
}
