/** The controllers and the scheduler. They read and write only API objects. */
@NullMarked
package dev.skew.system.kubernetes.control;

import org.jspecify.annotations.NullMarked;
