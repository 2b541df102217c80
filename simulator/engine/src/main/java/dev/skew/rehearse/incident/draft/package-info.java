/** What a system contributes to the scenarios that are drafted from incident timelines. */
@NullMarked
package dev.skew.rehearse.incident.draft;

import org.jspecify.annotations.NullMarked;
