/** Commands that query the telemetry of a run. */
@NullMarked
package dev.skew.serve.cli.query;

import org.jspecify.annotations.NullMarked;
