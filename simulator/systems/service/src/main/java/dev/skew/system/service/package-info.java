/** Service call graphs: their server, scenario section, faults, measures and telemetry. */
@NullMarked
package dev.skew.system.service;

import org.jspecify.annotations.NullMarked;
