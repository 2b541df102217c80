/**
 * Trainee data shared by the terminal and the server: the {@link dev.skew.serve.training.Notice
 * notices} of a running drill, finished {@link dev.skew.serve.training.Attempt attempts} and the
 * resulting {@link dev.skew.serve.training.Progress progress}.
 */
@NullMarked
package dev.skew.serve.training;

import org.jspecify.annotations.NullMarked;
