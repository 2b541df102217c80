/** What is known about a team's monitoring, and how it is known. */
@NullMarked
package dev.skew.alerts.evidence;

import org.jspecify.annotations.NullMarked;
