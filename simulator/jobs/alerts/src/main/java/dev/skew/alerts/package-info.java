/** The entry points of alert validation: a request, a job and a report for each operation. */
@NullMarked
package dev.skew.alerts;

import org.jspecify.annotations.NullMarked;
