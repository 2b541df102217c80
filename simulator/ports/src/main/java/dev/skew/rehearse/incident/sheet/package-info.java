/** Reads the CSV files of Grafana and spreadsheets as series of services. */
@NullMarked
package dev.skew.rehearse.incident.sheet;

import org.jspecify.annotations.NullMarked;
