package dev.skew.setup.source;

import dev.skew.rehearse.init.Notes;
import dev.skew.setup.read.Renderer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * How to render local charts and kustomizations.
 *
 * @param searchPath where helm and kustomize are, in the form of the variable {@code PATH}
 * @param values further values for the charts
 * @param namespace the namespace of the charts; by default the name of the first
 */
public record Rendering(String searchPath, List<Path> values, Optional<String> namespace) {

  public Rendering {
    values = List.copyOf(values);
  }

  public Renderer renderer(Notes notes) {
    return new LocalRenderer(this, notes);
  }
}
