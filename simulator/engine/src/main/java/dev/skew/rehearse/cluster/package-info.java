/** The parts of a cluster that belong to no system: clocks, clients and the operator console. */
@NullMarked
package dev.skew.rehearse.cluster;

import org.jspecify.annotations.NullMarked;
