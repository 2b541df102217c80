/** Which skills of a course each person has shown, and what they should practice next. */
@NullMarked
package dev.skew.training.readiness;

import org.jspecify.annotations.NullMarked;
