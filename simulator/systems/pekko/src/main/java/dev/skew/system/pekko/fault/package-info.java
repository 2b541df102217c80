/** The actions with which an operator removes a member. */
@NullMarked
package dev.skew.system.pekko.fault;

import org.jspecify.annotations.NullMarked;
