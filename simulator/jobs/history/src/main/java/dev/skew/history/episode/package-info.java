/**
 * The episodes in which a rule fired, and what they meant: {@link RuleMarks} has them with their
 * marks, which come from a list of incidents and from a team's {@link Answer}s.
 *
 * <p>Firings of one series that are at most 15 minutes apart form one episode, so a flapping alert
 * is judged once. {@code Grouping} collects similar episodes by label, time of day and size. It
 * does not know the incidents, so listing one never changes the groups. A group is routine if it
 * recurs mostly outside incidents, and is regular or brief. {@code Marking} then takes the first of
 * these that applies: an answer about that episode, an incident to which it clearly belongs, an
 * answer about similar episodes, and its being routine.
 *
 * <p>Overlap in time is not enough: an alert that fires during every nightly backup has not caught
 * an incident that happened on one of those nights. Nor is an episode noise merely because no
 * incident is listed for it. What is undecided or only guessed becomes a question to the team, and
 * no edit removes it before the answer.
 */
@NullMarked
package dev.skew.history.episode;

import org.jspecify.annotations.NullMarked;
