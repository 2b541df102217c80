/** The building blocks from which systems make their measures. */
@NullMarked
package dev.skew.rehearse.meter;

import org.jspecify.annotations.NullMarked;
