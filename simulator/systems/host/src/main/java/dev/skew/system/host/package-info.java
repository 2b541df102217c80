/** The machines, links and clocks under every server, with their faults and tools. */
@NullMarked
package dev.skew.system.host;

import org.jspecify.annotations.NullMarked;
