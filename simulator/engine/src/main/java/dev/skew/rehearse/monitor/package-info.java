/** The monitoring of a run: scraping, rule evaluation, paging, logs and tables. */
@NullMarked
package dev.skew.rehearse.monitor;

import org.jspecify.annotations.NullMarked;
