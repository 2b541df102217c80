package dev.skew.rehearse.incident.draft;

import dev.skew.world.plugin.Plugin;
import org.jspecify.annotations.NullMarked;

/**
 * The words with which incident timelines describe a system, for {@code skew import}.
 *
 * <p>The rest of this package is in the incidents job, which systems cannot see.
 */
@NullMarked
public interface VocabularySource extends Plugin {

  /**
   * The system's names, read operation, node selectors and phrases, in the syntax that the {@code
   * vocabulary.txt} of this package describes.
   */
  default String vocabulary() {
    return "";
  }
}
