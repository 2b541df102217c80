/** What runs under every server: machines, links and clocks, with their faults and tools. */
@NullMarked
package dev.skew.system.host;

import org.jspecify.annotations.NullMarked;
