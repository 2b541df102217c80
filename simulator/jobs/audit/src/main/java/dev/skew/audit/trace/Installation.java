package dev.skew.audit.trace;

import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.evidence.Version;
import dev.skew.monitoring.repository.Container;
import dev.skew.monitoring.repository.Mount;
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
    Origin origin,
    boolean isFork,
    Optional<Version> version,
    Optional<List<String>> settings,
    Optional<Container> container) {

  static Installation unseen(Origin origin) {
    return new Installation(
        origin, /* isFork= */ false, Optional.empty(), Optional.empty(), Optional.empty());
  }

  /** Whether it runs in a container that cannot connect to systemd, whose sockets are in /run. */
  boolean lacksSystemBus() {
    return !mayHave(Pattern.compile("DBUS|env_file"))
        && container
            .filter(each -> each.workload().isEmpty())
            .filter(each -> each.mounts().stream().noneMatch(Installation::mayHaveSockets))
            .isPresent();
  }

  private static boolean mayHaveSockets(Mount mount) {
    return mount.target().matches("/(var)?|(/var)?/run(/.*)?")
        || Placeholders.areIn(mount.target());
  }

  boolean mayHave(Pattern setting) {
    return settings.map(all -> all.stream().anyMatch(setting.asPredicate())).orElse(true);
  }
}
