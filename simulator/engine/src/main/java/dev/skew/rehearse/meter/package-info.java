/** Building blocks for the measures of systems. */
@NullMarked
package dev.skew.rehearse.meter;

import org.jspecify.annotations.NullMarked;
