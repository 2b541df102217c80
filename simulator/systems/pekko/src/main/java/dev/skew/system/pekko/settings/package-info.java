/** The section {@code pekko} of a scenario. */
@NullMarked
package dev.skew.system.pekko.settings;

import org.jspecify.annotations.NullMarked;
