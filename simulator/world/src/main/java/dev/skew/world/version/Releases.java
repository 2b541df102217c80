package dev.skew.world.version;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The known releases; without a list, every version is a release with the default properties. */
public final class Releases {

  public static final Releases ALIKE = new Releases(List.of());

  private final TreeMap<Version, Release> byVersion = new TreeMap<>();

  /**
   * @param releases all releases, or none for {@link #ALIKE}
   */
  public Releases(Collection<Release> releases) {
    for (Release release : releases) {
      if (byVersion.put(release.version(), release) != null) {
        throw new IllegalArgumentException(release.version() + " is listed more than once");
      }
    }
  }

  public Release of(Version version) {
    Release release = byVersion.get(version);
    return release == null ? Release.plain(version) : release;
  }

  /** The error message for an unknown version; empty for a known one. */
  public Optional<String> refusal(Version version) {
    return byVersion.isEmpty() || byVersion.containsKey(version)
        ? Optional.empty()
        : Optional.of("unknown release \"" + version + "\"; expected one of " + names());
  }

  public Optional<Version> after(Version version) {
    return byVersion.isEmpty()
        ? Optional.of(version.next())
        : Optional.ofNullable(byVersion.higherEntry(version)).map(Map.Entry::getKey);
  }

  /** All versions, oldest first and comma-separated. */
  public String names() {
    return byVersion.keySet().stream().map(Version::toString).collect(Collectors.joining(", "));
  }
}
