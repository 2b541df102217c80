/** The MySQL servers of one run, with client routing, meters and the recovery check. */
@NullMarked
package dev.skew.system.mysql.cluster;

import org.jspecify.annotations.NullMarked;
