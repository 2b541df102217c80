/**
 * The MySQL server process around the pure replication protocol, with its configuration, resources
 * and error log.
 */
@NullMarked
package dev.skew.system.mysql.server;

import org.jspecify.annotations.NullMarked;
