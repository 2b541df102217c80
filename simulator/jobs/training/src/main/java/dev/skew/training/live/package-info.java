/** Course drills in real time: the trainee's shell, and the attempts that count toward progress. */
@NullMarked
package dev.skew.training.live;

import org.jspecify.annotations.NullMarked;
