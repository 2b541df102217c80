/**
 * What {@code skew init --from} learns about a team's system, and how a system contributes to it.
 */
@NullMarked
package dev.skew.rehearse.init;

import org.jspecify.annotations.NullMarked;
