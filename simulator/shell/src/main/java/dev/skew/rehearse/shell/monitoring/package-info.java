/**
 * Clients of the simulated HTTP endpoints, Prometheus and Alertmanager: curl, promtool and amtool.
 * None of them opens a socket.
 */
@NullMarked
package dev.skew.rehearse.shell.monitoring;

import org.jspecify.annotations.NullMarked;
