package dev.skew.serve.agent;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.training.exam.Refusal;
import java.util.List;
import java.util.function.BooleanSupplier;

/** What a {@link ToolServer} offers to its client. */
public interface ToolSet {
  /** What the client tells its model about the server. */
  String instructions();

  /** The tools, each as the protocol lists it. */
  List<JsonNode> definitions();

  /**
   * Performs one call.
   *
   * @param arguments valid for the tool's schema, with its defaults
   */
  String call(String tool, JsonNode arguments) throws Refusal;

  /**
   * Performs a call that the client can cancel. By default, the call is completed in any case.
   *
   * @param isCanceled once it is true, the client no longer waits for the reply
   */
  default String call(String tool, JsonNode arguments, BooleanSupplier isCanceled) throws Refusal {
    return call(tool, arguments);
  }
}
