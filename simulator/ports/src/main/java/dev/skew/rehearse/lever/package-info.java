/** The settings that the model links to the cause of an incident. */
@NullMarked
package dev.skew.rehearse.lever;

import org.jspecify.annotations.NullMarked;
