package dev.skew.serve.agent;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.training.exam.Refusal;
import java.util.List;
import java.util.function.BooleanSupplier;

/** What a {@link ToolServer} offers to its client. */
public interface ToolSet {
  /** What the client tells its model about the server. */
  String instructions();

  /** The tools, in the order in which a client lists them. */
  List<Tool> tools();

  /**
   * Performs one call.
   *
   * @param arguments valid for the tool's schema, with its defaults
   * @param isCanceled once it is true, the client no longer waits for the reply
   */
  String call(Tool tool, JsonNode arguments, BooleanSupplier isCanceled) throws Refusal;
}
