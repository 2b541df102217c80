package dev.skew.observe.template;

import java.util.Map;

/** The result of {@code args}: values named {@code arg0}, {@code arg1} and so on. */
record Arguments(Map<String, Object> values) {

  Object get(String name) {
    return values.getOrDefault(name, GoNil.NIL);
  }
}
