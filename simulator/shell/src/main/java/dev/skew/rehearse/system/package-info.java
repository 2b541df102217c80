/** {@link SimulatedSystem}, the interface that a system implements. */
@NullMarked
package dev.skew.rehearse.system;

import org.jspecify.annotations.NullMarked;
