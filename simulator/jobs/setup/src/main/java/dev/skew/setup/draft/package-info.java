/** Derives a call graph from an inventory, and writes the scenario and the profile. */
@NullMarked
package dev.skew.setup.draft;

import org.jspecify.annotations.NullMarked;
