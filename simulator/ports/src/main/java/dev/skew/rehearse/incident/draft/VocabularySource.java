package dev.skew.rehearse.incident.draft;

import dev.skew.world.plugin.Plugin;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The words with which incident timelines describe a system, for {@code skew import}.
 *
 * <p>The rest of this package is in the incidents job, which systems cannot see.
 */
@NullMarked
public interface VocabularySource extends Plugin {

  /**
   * The YAML file beside its class with its settings and the phrases of its operator actions, in
   * the format that the {@code vocabulary.yaml} of this package describes. The phrases of a fault
   * are in its catalog entry. This method is not part of the stable API.
   */
  default Optional<String> vocabularyFile() {
    return Optional.empty();
  }

  /**
   * An extension's names, read operation, node selectors and phrases, in the text format that
   * {@code docs/development/extending.md} describes.
   */
  default String vocabulary() {
    return "";
  }
}
