/**
 * Differential tests against the real Prometheus tools, node_exporter and etcd, where they are
 * installed.
 */
@NullMarked
package dev.skew.oracle;

import org.jspecify.annotations.NullMarked;
