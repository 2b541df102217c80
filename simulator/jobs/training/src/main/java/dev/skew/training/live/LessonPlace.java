package dev.skew.training.live;

import dev.skew.rehearse.simulation.TimedCommand;
import dev.skew.training.lesson.LessonState;
import java.util.List;

/**
 * The inputs that take a lesson to where a learner is. Field names are part of the format of a
 * {@link PlaceFile}.
 *
 * @param commands the commands that the run has executed, beginning with the lesson's setup
 * @param atNanos the virtual time that the run has reached
 * @param traceHash the hash of the run at that time, which only detects a different replay
 */
record LessonPlace(LessonState state, List<TimedCommand> commands, long atNanos, String traceHash) {

  LessonPlace {
    commands = List.copyOf(commands);
  }
}
