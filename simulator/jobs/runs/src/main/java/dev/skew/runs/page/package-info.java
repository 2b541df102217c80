/** Builds the HTML and Markdown pages of reports, in which the text of users stays text. */
@NullMarked
package dev.skew.runs.page;

import org.jspecify.annotations.NullMarked;
