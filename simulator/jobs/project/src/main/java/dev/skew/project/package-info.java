/**
 * Decides which of a team's files a command uses: those that its options name, completed by those
 * of the project in the working directory. {@link dev.skew.project.TeamFiles} is the result.
 */
@NullMarked
package dev.skew.project;

import org.jspecify.annotations.NullMarked;
