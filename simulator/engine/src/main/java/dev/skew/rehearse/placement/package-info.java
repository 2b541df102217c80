/** The port through which one system runs the servers of another on its machines. */
@NullMarked
package dev.skew.rehearse.placement;

import org.jspecify.annotations.NullMarked;
