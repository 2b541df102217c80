/** Selects the notable events of a run and describes each in one line. */
@NullMarked
package dev.skew.rehearse.timeline;

import org.jspecify.annotations.NullMarked;
