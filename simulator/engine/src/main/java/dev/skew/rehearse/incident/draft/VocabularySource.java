package dev.skew.rehearse.incident.draft;

import dev.skew.world.plugin.Plugin;

/** The words with which incident timelines describe a system, for {@code skew import}. */
public interface VocabularySource extends Plugin {

  /**
   * The system's names, read operation, node selectors and phrases, in the syntax that the {@code
   * vocabulary.txt} of {@code incident.replay} describes.
   */
  default String vocabulary() {
    return "";
  }
}
