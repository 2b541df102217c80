/**
 * Courses of recovery drills, built in or a team's own. {@link dev.skew.training.course.Course}
 * lists the drills and selects the next one; each {@link dev.skew.training.course.CourseDrill} has
 * a scenario, its {@link dev.skew.training.course.DrillFiles files} and a reference responder.
 */
@NullMarked
package dev.skew.training.course;

import org.jspecify.annotations.NullMarked;
