/** Faults and operator actions that apply to clients and their load balancers. */
@NullMarked
package dev.skew.system.client;

import org.jspecify.annotations.NullMarked;
