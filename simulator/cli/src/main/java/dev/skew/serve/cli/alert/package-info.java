/** Commands that test, backtest and tune alert rules. */
@NullMarked
package dev.skew.serve.cli.alert;

import org.jspecify.annotations.NullMarked;
