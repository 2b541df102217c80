/** The node as the shell shows it: its process, and the HTTP routes of Pekko Management. */
@NullMarked
package dev.skew.system.pekko.management;

import org.jspecify.annotations.NullMarked;
