package dev.skew.serve.prometheus;

import dev.skew.observe.promql.Expr;

/** The subexpression that makes a result empty, and why it is empty. */
record EmptyResultCause(Expr expression, String message) {}
