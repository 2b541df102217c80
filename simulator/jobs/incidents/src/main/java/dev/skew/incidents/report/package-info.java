/** Drafts and comparisons as text and JSON. */
@NullMarked
package dev.skew.incidents.report;

import org.jspecify.annotations.NullMarked;
