/** Drafts a system from the files and metrics of a team. The entry point is {@link DraftJob}. */
@NullMarked
package dev.skew.setup;

import org.jspecify.annotations.NullMarked;
