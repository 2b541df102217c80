/** Reads, writes and verifies recordings: the inputs of a run and its checkpoints. */
@NullMarked
package dev.skew.rehearse.recording;

import org.jspecify.annotations.NullMarked;
