package dev.skew.serve.cli.query;

import dev.skew.observe.promql.PromqlException;
import dev.skew.observe.promql.PromqlResult;

/** Prints query results in order. */
interface QueryPrinter {

  void printResult(String expression, PromqlResult result);

  /** Reports a failed query; the caller has already printed the reason to standard error. */
  void printError(String expression, PromqlException reason);
}
