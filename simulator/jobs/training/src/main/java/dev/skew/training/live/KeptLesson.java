package dev.skew.training.live;

import dev.skew.training.course.CourseLesson;
import dev.skew.training.lesson.LessonMove;
import dev.skew.training.lesson.LessonStatus;
import java.util.Optional;

/** A local lesson that continues at its stored place, and stores each new one at once. */
final class KeptLesson implements Training.OpenLesson {

  private final LocalLesson lesson;
  private final PlaceFile file;
  private final boolean isResumed;

  private KeptLesson(LocalLesson lesson, PlaceFile file, boolean isResumed) {
    this.lesson = lesson;
    this.file = file;
    this.isResumed = isResumed;
  }

  static KeptLesson open(CourseLesson lesson, PlaceFile file, Runnable onFinished) {
    Optional<LessonPlace> place = file.read();
    Optional<LocalLesson> resumed =
        place.flatMap(each -> LocalLesson.resume(lesson, onFinished, each));
    if (place.isPresent() && resumed.isEmpty()) {
      file.reject("this build of Skew simulates your earlier commands differently");
    }
    LocalLesson opened = resumed.orElseGet(() -> new LocalLesson(lesson, onFinished));
    boolean hasBegun = resumed.isPresent() && opened.hasBegun();
    KeptLesson kept = new KeptLesson(opened, file, hasBegun);
    opened.reportPlacesTo(kept::store);
    return kept;
  }

  private void store(LessonPlace place) {
    if (place.state().isFinished()) {
      file.delete();
    } else {
      file.write(place);
    }
  }

  @Override
  public boolean isResumed() {
    return isResumed;
  }

  @Override
  public boolean keepsPlace() {
    return file.isKept();
  }

  @Override
  public Session shell() {
    return lesson;
  }

  @Override
  public LessonStatus status() {
    return lesson.status();
  }

  @Override
  public LessonStatus move(LessonMove move) {
    return lesson.move(move);
  }

  @Override
  public void close() {
    lesson.close();
  }
}
