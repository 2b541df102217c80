package dev.skew.setup.read;

import java.util.List;
import java.util.Map;

/** Turns charts and kustomizations into manifests, or throws an {@code InitException}. */
public interface Renderer {

  /**
   * Renders the chart of a {@code Chart.yaml}.
   *
   * @param charts the charts, by name, for the dependencies that it lacks
   */
  String chart(SourceFile chart, List<SourceFile> values, Map<String, SourceFile> charts);

  /** Renders a kustomization that refers only to local files. */
  String kustomization(SourceFile file);
}
