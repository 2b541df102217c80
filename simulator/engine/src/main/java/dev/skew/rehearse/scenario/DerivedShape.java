package dev.skew.rehearse.scenario;

import java.util.List;
import java.util.Map;

/** A value that has the syntax of another shape, and only reads it differently. */
interface DerivedShape<T> extends Shape<T> {

  Shape<?> syntax();

  @Override
  default Map<String, Object> schema(Map<String, Object> definitions) {
    return syntax().schema(definitions);
  }

  @Override
  default List<Shape<?>> parts() {
    return List.of(syntax());
  }

  @Override
  default String type() {
    return syntax().type();
  }

  @Override
  default String description() {
    return syntax().description();
  }
}
