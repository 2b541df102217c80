/** An incident with its scenario and the user's edits, in the form that is shown and stored. */
@NullMarked
package dev.skew.incidents.document;

import org.jspecify.annotations.NullMarked;
