package dev.skew.serve.cli.query;

import dev.skew.observe.promql.PromqlException;
import dev.skew.observe.promql.PromqlResult;

/** Takes the answers to queries, one after another. */
interface QueryAnswers {

  void answer(String expression, PromqlResult result);

  /** There is no answer; the reason has been told where problems go. */
  void refusal(String expression, PromqlException reason);
}
