/** Schedules faults, applies and undoes them, and records them in the trace. */
@NullMarked
package dev.skew.world.fault.nemesis;

import org.jspecify.annotations.NullMarked;
