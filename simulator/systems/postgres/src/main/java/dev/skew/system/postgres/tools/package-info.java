/** {@code patronictl}, Patroni's REST API, and the processes and files of a database host. */
@NullMarked
package dev.skew.system.postgres.tools;

import org.jspecify.annotations.NullMarked;
