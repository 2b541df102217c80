/** The shared parts of written scenarios: sections kept from another file, and service graphs. */
@NullMarked
package dev.skew.rehearse.compose;

import org.jspecify.annotations.NullMarked;
