/**
 * Output formats for runs, dashboards and tables, shared by the command line and the HTTP API and
 * independent of both.
 */
@NullMarked
package dev.skew.runs.result;

import org.jspecify.annotations.NullMarked;
