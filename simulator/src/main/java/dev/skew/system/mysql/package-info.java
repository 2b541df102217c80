/** MySQL replication: its server, scenario section, faults, measures, telemetry and client. */
@NullMarked
package dev.skew.system.mysql;

import org.jspecify.annotations.NullMarked;
