package dev.skew.monitoring.scrape;

import dev.skew.monitoring.repository.ConfigFile;
import java.util.List;

/** Finds the files of {@code file_sd_configs}. */
public interface TargetFiles {
  TargetFiles UNKNOWN = pattern -> new Content(List.of(), /* isComplete= */ false);

  /**
   * What a pattern matches.
   *
   * @param groups have the form of the entries of {@code static_configs}
   * @param isComplete whether the server finds no others
   */
  record Content(List<ConfigFile> groups, boolean isComplete) {}

  Content matching(ConfigFile pattern);
}
