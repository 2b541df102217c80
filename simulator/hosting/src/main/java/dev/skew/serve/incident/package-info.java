/**
 * Incidents on a server: their uploads, their storage, and the queue in which the incident job
 * analyzes them. Start with {@link Incidents}, whose methods block.
 */
@NullMarked
package dev.skew.serve.incident;

import org.jspecify.annotations.NullMarked;
