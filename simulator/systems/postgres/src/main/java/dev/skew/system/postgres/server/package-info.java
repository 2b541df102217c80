/** The programs of a database host, as the process of its machine. */
@NullMarked
package dev.skew.system.postgres.server;

import org.jspecify.annotations.NullMarked;
