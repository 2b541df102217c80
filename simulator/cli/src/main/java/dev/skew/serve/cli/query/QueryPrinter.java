package dev.skew.serve.cli.query;

import dev.skew.kernel.text.Paint;
import dev.skew.observe.exposition.QueryJson;
import dev.skew.observe.promql.PromqlException;
import dev.skew.observe.promql.PromqlParseException;
import dev.skew.observe.promql.PromqlResult;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.prometheus.QueryText;
import java.util.List;

/**
 * Prints query results as text tables, or as one line of JSON per expression.
 *
 * @param showsExpressions whether to print each expression above its table
 */
record QueryPrinter(Console console, boolean isJson, boolean showsExpressions) {

  void printResult(String expression, PromqlResult result) {
    if (isJson) {
      console.printJson(QueryJson.of(result));
      return;
    }
    if (showsExpressions) {
      console.println(console.paint(Paint.STRONG, expression));
    }
    List<String> lines = QueryText.lines(result);
    lines.forEach(console::println);
    if (lines.isEmpty()) {
      console.println(console.paint(Paint.FAINT, QueryText.NO_SERIES));
    }
    if (showsExpressions) {
      console.println();
    }
  }

  /** JSON has a line for a failed query too, so that output lines match input lines. */
  void printError(String expression, PromqlException reason) {
    console.err().println(expression + ": " + reason.getMessage());
    if (isJson) {
      String type = reason instanceof PromqlParseException ? "bad_data" : "execution";
      console.printJson(json -> json.put("errorType", type).put("error", reason.getMessage()));
    }
  }
}
