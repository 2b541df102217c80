package dev.skew.serve.cli.query;

import dev.skew.observe.exposition.QueryJson;
import dev.skew.observe.promql.PromqlException;
import dev.skew.observe.promql.PromqlParseException;
import dev.skew.observe.promql.PromqlResult;
import dev.skew.serve.cli.console.JsonResults;
import java.io.PrintStream;

/** Prints one JSON line per expression, so that output lines match input lines. */
record JsonQueryPrinter(PrintStream out) implements QueryPrinter {

  @Override
  public void printResult(String expression, PromqlResult result) {
    JsonResults.print(out, QueryJson.of(result));
  }

  @Override
  public void printError(String expression, PromqlException reason) {
    boolean isParseError = reason instanceof PromqlParseException;
    JsonResults.print(
        out,
        json ->
            json.put("errorType", isParseError ? "bad_data" : "execution")
                .put("error", reason.getMessage()));
  }
}
