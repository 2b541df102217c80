/** etcd: its scenario section, faults, measures and telemetry. */
@NullMarked
package dev.skew.system.etcd;

import org.jspecify.annotations.NullMarked;
