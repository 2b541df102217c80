/**
 * Trainee data shared by the terminal and the server: the {@link dev.skew.training.progress.Notice
 * notices} of a running drill, finished {@link dev.skew.training.progress.Attempt attempts} and the
 * resulting {@link dev.skew.training.progress.Progress progress}.
 */
@NullMarked
package dev.skew.training.progress;

import org.jspecify.annotations.NullMarked;
