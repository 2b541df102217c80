/** Endpoints for jobs of many runs: sweeps, tunings, searches and debt ledgers. */
@NullMarked
package dev.skew.serve.http.job;

import org.jspecify.annotations.NullMarked;
