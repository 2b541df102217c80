/** The collectors of node_exporter for the resources of a host. */
@NullMarked
package dev.skew.system.host.exporter;

import org.jspecify.annotations.NullMarked;
