package dev.skew.rehearse.shell.text.awk;

import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A compiled expression. */
@FunctionalInterface
interface Node {

  Object evaluate(State state);

  /** Storage whose subscript or field number has been evaluated. */
  record Slot(Supplier<Object> reader, Consumer<Object> writer) {}

  /** An expression that can be assigned to. */
  interface Target extends Node {

    Slot locate(State state);

    @Override
    default Object evaluate(State state) {
      return state.charged(locate(state).reader().get());
    }
  }

  record Variable(String name) implements Target {
    @Override
    public Slot locate(State state) {
      return new Slot(() -> state.get(name), value -> state.set(name, value));
    }
  }

  record Field(Node index) implements Target {
    @Override
    public Slot locate(State state) {
      int number = (int) state.number(index);
      return new Slot(
          () -> state.fields().get(number),
          value -> state.fields().set(number, state.string(value)));
    }
  }

  record Element(String array, Node subscript) implements Target {
    @Override
    public Slot locate(State state) {
      String key = state.text(subscript);
      Map<String, Object> elements = state.array(array);
      if (elements.putIfAbsent(key, Values.UNSET) == null) {
        state.budget().spend(State.STEPS_PER_ELEMENT);
      }
      return new Slot(
          () -> elements.getOrDefault(key, Values.UNSET), value -> elements.put(key, value));
    }
  }

  /** A regex literal. As a value, it tests the current record. */
  record Match(String regex) implements Node {
    @Override
    public Object evaluate(State state) {
      return Values.of(state.regex(regex).isFoundIn(state.fields().line()));
    }
  }
}
