/**
 * Storage for event-sourced entities: a file for a standalone server, or PostgreSQL for a cluster.
 *
 * <p>{@link JournalSettings} selects the database, {@link JournalSchema} creates its tables before
 * the actor system starts, and {@link Stored} marks the stored types. This package must not depend
 * on sandboxes or the HTTP API.
 */
@NullMarked
package dev.skew.serve.journal;

import org.jspecify.annotations.NullMarked;
