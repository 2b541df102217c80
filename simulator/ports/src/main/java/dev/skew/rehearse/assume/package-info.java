/** The settings of an application that nobody has stated, their alternatives, and the answers. */
@NullMarked
package dev.skew.rehearse.assume;

import org.jspecify.annotations.NullMarked;
