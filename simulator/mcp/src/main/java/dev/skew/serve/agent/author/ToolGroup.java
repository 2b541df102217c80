package dev.skew.serve.agent.author;

import com.fasterxml.jackson.databind.JsonNode;

/** Related tools. A resource named after the class, such as {@code RunTools.json}, defines them. */
interface ToolGroup {
  /**
   * Performs one call.
   *
   * @throws dev.skew.runs.input.BadInputException with what the caller has to change
   */
  String call(String tool, JsonNode arguments);
}
