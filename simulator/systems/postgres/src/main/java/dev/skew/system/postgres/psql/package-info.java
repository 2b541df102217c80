/**
 * psql and pg_isready. Queries run in the shell's SQL engine on a snapshot of a server's state;
 * statements and functions that change a server become operator actions.
 */
@NullMarked
package dev.skew.system.postgres.psql;

import org.jspecify.annotations.NullMarked;
