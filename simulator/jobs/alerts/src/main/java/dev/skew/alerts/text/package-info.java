/** Lays out reports as text, for a terminal or a log. */
@NullMarked
package dev.skew.alerts.text;

import org.jspecify.annotations.NullMarked;
