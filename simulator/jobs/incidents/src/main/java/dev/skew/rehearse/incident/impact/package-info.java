/** What an incident did to users, as its document states it or the user answers. */
@NullMarked
package dev.skew.rehearse.incident.impact;

import org.jspecify.annotations.NullMarked;
