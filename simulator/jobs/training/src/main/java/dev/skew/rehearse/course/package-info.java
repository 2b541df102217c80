/**
 * Courses of recovery drills, built in or a team's own. {@link dev.skew.rehearse.course.Course}
 * lists the drills and selects the next one; each {@link dev.skew.rehearse.course.CourseDrill} has
 * a scenario, its {@link dev.skew.rehearse.course.DrillFiles files} and a reference responder.
 */
@NullMarked
package dev.skew.rehearse.course;

import org.jspecify.annotations.NullMarked;
