/** Durability tests of the SQLite and PostgreSQL journals. */
@NullMarked
package dev.skew.serve.journal;

import org.jspecify.annotations.NullMarked;
