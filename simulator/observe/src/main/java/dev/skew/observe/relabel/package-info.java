/** Target and metric relabeling, as in Prometheus ({@code model/relabel}). */
@NullMarked
package dev.skew.observe.relabel;

import org.jspecify.annotations.NullMarked;
