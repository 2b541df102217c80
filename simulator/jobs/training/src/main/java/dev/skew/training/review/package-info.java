/**
 * Drill debriefs: a combined timeline, the medals with their reasons, and the impact of each
 * action, as HTML, Markdown or JSON.
 */
@NullMarked
package dev.skew.training.review;

import org.jspecify.annotations.NullMarked;
