/**
 * The timeline and the metrics of an incident, whether they come from files, uploads or a server.
 */
@NullMarked
package dev.skew.incidents.source;

import org.jspecify.annotations.NullMarked;
