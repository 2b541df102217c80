/**
 * Registers MySQL replication as a system, with its scenario section, log lines and tuning plan.
 */
@NullMarked
package dev.skew.system.mysql;

import org.jspecify.annotations.NullMarked;
