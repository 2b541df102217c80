/** The simulated kubectl, for a simulated cluster and for machines that appear as pods. */
@NullMarked
package dev.skew.system.kubernetes.kubectl;

import org.jspecify.annotations.NullMarked;
