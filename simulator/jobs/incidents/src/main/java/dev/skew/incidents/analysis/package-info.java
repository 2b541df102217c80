/** The simulations that answer questions about an incident, and the HTML page of their results. */
@NullMarked
package dev.skew.incidents.analysis;

import org.jspecify.annotations.NullMarked;
