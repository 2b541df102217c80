/** Endpoints that observe a sandbox: its events, metrics, alerts, tables, timeline and scene. */
@NullMarked
package dev.skew.serve.http.telemetry;

import org.jspecify.annotations.NullMarked;
