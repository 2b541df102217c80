/** Scenarios, rules, runbooks and other files by name, on the class path or in a directory. */
@NullMarked
package dev.skew.rehearse.catalog;

import org.jspecify.annotations.NullMarked;
