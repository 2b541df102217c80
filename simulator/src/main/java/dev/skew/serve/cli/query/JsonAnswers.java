package dev.skew.serve.cli.query;

import dev.skew.observe.exposition.QueryJson;
import dev.skew.observe.promql.PromqlException;
import dev.skew.observe.promql.PromqlParseException;
import dev.skew.observe.promql.PromqlResult;
import dev.skew.serve.cli.console.JsonResults;
import java.io.PrintStream;

/** One line for each expression, so that answers can be put beside their questions. */
record JsonAnswers(PrintStream out) implements QueryAnswers {

  @Override
  public void answer(String expression, PromqlResult result) {
    JsonResults.print(out, json -> QueryJson.write(result, json));
  }

  @Override
  public void refusal(String expression, PromqlException reason) {
    boolean isUnread = reason instanceof PromqlParseException;
    JsonResults.print(
        out,
        json -> {
          json.writeStartObject();
          json.writeStringField("errorType", isUnread ? "bad_data" : "execution");
          json.writeStringField("error", reason.getMessage());
          json.writeEndObject();
        });
  }
}
