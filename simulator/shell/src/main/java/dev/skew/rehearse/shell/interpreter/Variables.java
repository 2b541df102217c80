package dev.skew.rehearse.shell.interpreter;

import dev.skew.rehearse.shell.Jump;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The variables of a shell, with the dynamic scopes of functions and of {@code NAME=value command}.
 */
final class Variables {

  static final int MAX_COUNT = 1_000;
  static final int MAX_CHARACTERS = 4_000_000;

  /** The variables that a scope hides, to be restored at its end. */
  private record Scope(boolean isFunction, Map<String, Variable> hidden) {}

  private final Map<String, Variable> visible = new TreeMap<>();
  private final Deque<Scope> scopes = new ArrayDeque<>();

  /** The total size of visible and hidden variables. */
  private long characters;

  static boolean isName(String name) {
    return name.matches("[A-Za-z_]\\w*");
  }

  Variables copy() {
    Variables copy = new Variables();
    copy.visible.putAll(visible);
    scopes.forEach(
        scope -> copy.scopes.addLast(new Scope(scope.isFunction(), new TreeMap<>(scope.hidden()))));
    copy.characters = characters;
    return copy;
  }

  int count() {
    return visible.size();
  }

  Map<String, Variable> all() {
    return Collections.unmodifiableMap(visible);
  }

  /** The variables that remain when the running functions and commands have ended. */
  Map<String, Variable> global() {
    Variables outer = copy();
    while (!outer.scopes.isEmpty()) {
      outer.leave();
    }
    return outer.all();
  }

  Variable get(String name) {
    return visible.getOrDefault(name, Variable.UNSET);
  }

  String value(String name, String fallback) {
    return get(name).elements().getOrDefault("0", fallback);
  }

  /** Stores a variable even if it is read-only. */
  void put(String name, Variable variable) {
    long after = characters + variable.size() - get(name).size();
    if (after > MAX_CHARACTERS) {
      throw Jump.limit(
          "the value of " + name + " is too long; all variables together can hold 4 MB");
    }
    if (visible.size() >= MAX_COUNT && !visible.containsKey(name)) {
      throw Jump.limit("a shell can have " + MAX_COUNT + " variables");
    }
    characters = after;
    visible.put(name, variable);
  }

  /** Adds a saved variable, whatever the limits are now. */
  void restore(String name, Variable variable) {
    characters += variable.size();
    visible.put(name, variable);
  }

  /** A variable that is about to be changed. */
  Variable writable(String name) {
    if (get(name).is('r')) {
      throw Jump.abort("bash: " + name + ": readonly variable");
    }
    return get(name);
  }

  void set(String name, String value) {
    put(name, writable(name).with("0", value));
  }

  void setArray(String name, List<String> values) {
    Map<String, String> elements = new LinkedHashMap<>();
    values.forEach(value -> elements.put(String.valueOf(elements.size()), value));
    put(name, writable(name).cleared().marked('A', false).marked('a', true).with(elements));
  }

  void export(String name, String value) {
    put(name, writable(name).with("0", value).marked('x', true));
  }

  void unset(String name) {
    characters -= get(name).size();
    visible.remove(name);
  }

  /** The environment of a program. */
  Map<String, String> exported() {
    Map<String, String> exported = new TreeMap<>();
    visible.forEach(
        (name, variable) -> {
          if (variable.is('x') && variable.elements().containsKey("0")) {
            exported.put(name, value(name, ""));
          }
        });
    return Collections.unmodifiableMap(exported);
  }

  void enter(boolean isFunction) {
    scopes.push(new Scope(isFunction, new TreeMap<>()));
  }

  void leave() {
    scopes
        .pop()
        .hidden()
        .forEach(
            (name, variable) -> {
              unset(name);
              if (!variable.equals(Variable.UNSET)) {
                visible.put(name, variable);
              }
            });
  }

  boolean isInFunction() {
    return scopes.stream().anyMatch(Scope::isFunction);
  }

  /** Hides a variable until the innermost function, or else the current command, ends. */
  void hide(String name, boolean inFunction) {
    Scope scope =
        scopes.stream().filter(each -> each.isFunction() == inFunction).findFirst().orElseThrow();
    if (scope.hidden().putIfAbsent(name, writable(name)) == null) {
      visible.put(name, Variable.UNSET.marked('x', get(name).is('x')));
    }
  }
}
