/**
 * What a MySQL server reports: status counters, variables, system tables and the metrics of
 * mysqld_exporter.
 */
@NullMarked
package dev.skew.system.mysql.status;

import org.jspecify.annotations.NullMarked;
