package dev.skew.house;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaEnumConstant;
import dev.skew.rehearse.system.SimulatedSystem;
import dev.skew.testkit.Checkout;
import dev.skew.world.plugin.Plugins;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the classes that name a system other than their own in a string or an enum constant. */
final class SystemNames {

  /** Comments and character literals are matched too, because they can contain quotes. */
  private static final Pattern TOKEN =
      Pattern.compile(
          "(?s)\"\"\".*?\"\"\"|\"(?:[^\"\\\\]++|\\\\.)*+\"|'(?:[^'\\\\]|\\\\.)++'|/\\*.*?\\*/|//[^\n]*");

  private static final String AS_ROLE = "\\b%1$s-\\d|role[:=] ?%1$s\\b|job=\\\\?\"%1$s\\b";

  /** A name that is also an ordinary word counts only where it identifies the system. */
  private static final Map<String, String> ORDINARY_WORDS =
      Map.of(
          "store",
          AS_ROLE + "|^\"store\"$|\\bstore[_-]\\w|chaos store|cassandra|nodetool|cqlsh",
          "service",
          AS_ROLE,
          // Skew itself is built on Pekko.
          "pekko",
          AS_ROLE + "|chaos pekko");

  private static final Map<String, Pattern> SYSTEMS = systems();

  private SystemNames() {}

  private static Map<String, Pattern> systems() {
    Map<String, Pattern> systems = new TreeMap<>();
    for (SimulatedSystem each : Plugins.of(SimulatedSystem.class)) {
      String pattern = ORDINARY_WORDS.getOrDefault(each.name(), "%s").formatted(each.name());
      systems.put(each.name(), Pattern.compile(pattern, Pattern.CASE_INSENSITIVE));
    }
    return systems;
  }

  /** Each use as a class and a system, such as {@code world.network.Channel store}. */
  static Set<String> uses(JavaClasses classes, Map<String, String> protocols) throws IOException {
    Map<String, Path> sources = Checkout.mainSources();
    Set<String> uses = new TreeSet<>();
    for (JavaClass type : classes) {
      List<String> named = new ArrayList<>();
      if (type.isEnum()) {
        named.addAll(inConstants(type.getEnumConstants().stream().map(JavaEnumConstant::name)));
      }
      Path source = sources.get(type.getName());
      if (source != null) {
        named.addAll(inStrings(Files.readString(source)));
      }
      String name = type.getName().substring(ArchitectureIT.ROOT.length() + 1).split("\\$", 2)[0];
      for (String system : named) {
        String own = "system." + system;
        if (!name.startsWith(own + ".")
            && !name.startsWith(protocols.getOrDefault(system, own) + ".")) {
          uses.add(name + " " + system);
        }
      }
    }
    return uses;
  }

  static List<String> inStrings(String source) {
    List<String> strings =
        TOKEN
            .matcher(source)
            .results()
            .map(MatchResult::group)
            .filter(token -> token.startsWith("\""))
            .toList();
    return SYSTEMS.entrySet().stream()
        .filter(system -> strings.stream().anyMatch(system.getValue().asPredicate()))
        .map(Map.Entry::getKey)
        .toList();
  }

  static List<String> inConstants(Stream<String> constants) {
    return constants
        .flatMap(name -> Stream.of(name.toLowerCase(Locale.ROOT).split("_", -1)))
        .filter(SYSTEMS::containsKey)
        .toList();
  }

  /** The permitted uses, in the format of {@link #uses}. */
  static Set<String> exceptions() throws IOException {
    Path file = Checkout.testResource("system-names.txt");
    Set<String> exceptions = new TreeSet<>();
    for (String group : Files.readString(file).split("\n\n", -1)) {
      if (!group.startsWith("# ")) {
        throw new IllegalStateException(file + ": no comment explains " + group);
      }
      for (String line : group.lines().filter(each -> !each.startsWith("#")).toList()) {
        List<String> words = List.of(line.split(" ", -1));
        words.stream().skip(1).forEach(system -> exceptions.add(words.get(0) + " " + system));
      }
    }
    return exceptions;
  }
}
