/** The faults and operator actions of MySQL servers and of replication. */
@NullMarked
package dev.skew.system.mysql.fault;

import org.jspecify.annotations.NullMarked;
