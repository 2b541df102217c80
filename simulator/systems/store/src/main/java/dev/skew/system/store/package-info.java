/** The Dynamo-style quorum store: its server, scenario section, faults, measures and telemetry. */
@NullMarked
package dev.skew.system.store;

import org.jspecify.annotations.NullMarked;
