package dev.skew.observe.template;

import java.util.List;

/** Implements the {@code query} function of templates, at the evaluation time. */
@FunctionalInterface
public interface TemplateQuery {

  /**
   * Runs an instant query; a scalar becomes one sample without labels.
   *
   * @throws RuntimeException if the query fails; its message becomes part of the expanded text
   */
  List<TemplateSample> run(String expression);
}
