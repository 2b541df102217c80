/**
 * Readers of incident timelines: postmortems, spreadsheets and the exports of other tools. Each
 * converts its format to {@code SourceRecord}s, from which times are resolved and rows are built.
 */
@NullMarked
package dev.skew.incidents.read;

import org.jspecify.annotations.NullMarked;
