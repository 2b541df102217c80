/**
 * Replays incidents: an {@link IncidentRequest} goes to {@link IncidentJob}, which returns an
 * {@link IncidentReport}.
 */
@NullMarked
package dev.skew.incidents;

import org.jspecify.annotations.NullMarked;
