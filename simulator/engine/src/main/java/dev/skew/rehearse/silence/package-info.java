/** The silences of a run, and the commands that change them. */
@NullMarked
package dev.skew.rehearse.silence;

import org.jspecify.annotations.NullMarked;
