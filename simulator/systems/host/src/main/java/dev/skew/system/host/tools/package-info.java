/** Shell tools that diagnose and repair a host's resource usage. */
@NullMarked
package dev.skew.system.host.tools;

import org.jspecify.annotations.NullMarked;
