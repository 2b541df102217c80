/**
 * Serves bundled content: the web UI, the API reference, the operations handbook and Grafana
 * dashboards.
 */
@NullMarked
package dev.skew.serve.http.content;

import org.jspecify.annotations.NullMarked;
