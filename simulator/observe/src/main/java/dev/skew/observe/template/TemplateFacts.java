package dev.skew.observe.template;

import dev.skew.observe.telemetry.Labels;

/**
 * The data about an alert that a template can use.
 *
 * @param labels the labels of the expression's series, with its name and without the labels that
 *     the rule adds
 * @param value the value of that series
 * @param atMillis the evaluation time, since the epoch
 * @param server the server that evaluates the rule
 */
public record TemplateFacts(Labels labels, double value, long atMillis, Server server) {

  /**
   * The server settings that templates can use.
   *
   * @param url the external URL; may be empty
   */
  public record Server(Labels externalLabels, String url) {

    public static final Server NAMELESS = new Server(Labels.EMPTY, "");
  }
}
