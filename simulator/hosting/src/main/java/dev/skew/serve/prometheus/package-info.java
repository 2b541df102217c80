/**
 * The Prometheus HTTP API for one sandbox, independent of the transport.
 *
 * <p>{@link PrometheusApi} responds as Prometheus 3 does and as Grafana expects; {@link ClockMap}
 * supports queries in wall time. This package must not depend on an HTTP library or the server.
 */
@NullMarked
package dev.skew.serve.prometheus;

import org.jspecify.annotations.NullMarked;
