/**
 * The debrief that is stored with a result, and opens without a run. A server keeps a {@link
 * dev.skew.training.debrief.StoredDebrief} in its journal, and the command line in a {@link
 * dev.skew.training.debrief.DebriefDirectory}.
 */
@NullMarked
package dev.skew.training.debrief;

import org.jspecify.annotations.NullMarked;
