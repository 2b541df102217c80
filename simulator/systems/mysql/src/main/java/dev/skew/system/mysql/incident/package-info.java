/** Recognizes MySQL and its faults in the evidence of an incident. */
@NullMarked
package dev.skew.system.mysql.incident;

import org.jspecify.annotations.NullMarked;
