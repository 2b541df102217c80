package dev.skew.observe.dashboard;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Named pieces of text that dashboard files reuse. A fragment is defined as {@code name} or {@code
 * name(a; b)}, and used as {@code $name} or {@code $name(x; y)}. Semicolons separate arguments,
 * because PromQL uses commas.
 */
final class Fragments {
  private static final Pattern REFERENCE = Pattern.compile("\\$([a-zA-Z]+)");

  private record Fragment(List<String> parameters, String text) {}

  private final Map<String, Fragment> byName = new HashMap<>(); // never iterated

  void define(String signature, String text) {
    List<String> names = List.of(signature.split("[(); ]+", 0));
    if (byName.put(names.get(0), new Fragment(names.subList(1, names.size()), text)) != null) {
      throw new IllegalArgumentException("$" + names.get(0) + " is already defined");
    }
  }

  String expand(String text) {
    return expand(text, Map.of());
  }

  private String expand(String text, Map<String, String> scope) {
    Matcher reference = REFERENCE.matcher(text);
    if (!reference.find()) {
      return text;
    }
    String before = text.substring(0, reference.start());
    String name = reference.group(1);
    String rest = text.substring(reference.end());
    if (scope.containsKey(name)) {
      return before + scope.get(name) + expand(rest, scope);
    }
    Fragment fragment = byName.get(name);
    if (fragment == null) {
      throw new IllegalArgumentException("$" + name + " is not defined");
    }
    List<String> parameters = fragment.parameters();
    List<String> arguments = new ArrayList<>();
    if (!parameters.isEmpty() && rest.startsWith("(")) {
      rest = readArguments(rest, arguments);
    }
    if (arguments.size() != parameters.size()) {
      throw new IllegalArgumentException("$" + name + " needs the arguments " + parameters);
    }
    Map<String, String> bound = new HashMap<>(); // never iterated
    for (int i = 0; i < parameters.size(); i++) {
      bound.put(parameters.get(i), expand(arguments.get(i), scope));
    }
    return before + expand(fragment.text(), bound) + expand(rest, scope);
  }

  /** Collects the arguments in the parentheses that start a text, and returns the rest. */
  private static String readArguments(String text, List<String> arguments) {
    int depth = 0;
    int start = 1;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (depth == 1 && (c == ';' || c == ')')) {
        arguments.add(text.substring(start, i).strip());
        start = i + 1;
      }
      if (c == '(') {
        depth++;
      } else if (c == ')' && --depth == 0) {
        return text.substring(i + 1);
      }
    }
    throw new IllegalArgumentException("missing ) in " + text);
  }
}
