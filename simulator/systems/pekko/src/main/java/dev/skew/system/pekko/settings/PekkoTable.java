package dev.skew.system.pekko.settings;

import dev.skew.kernel.text.YamlNodes;
import dev.skew.rehearse.scenario.MapShape;
import dev.skew.rehearse.scenario.ObjectShape;
import dev.skew.rehearse.scenario.ParsedShape;
import dev.skew.rehearse.scenario.Scalars;
import dev.skew.rehearse.scenario.Section;
import dev.skew.rehearse.scenario.Shape;
import dev.skew.rehearse.scenario.Shapes;
import dev.skew.system.pekko.process.GuardianName;
import dev.skew.system.pekko.process.SettingValue;
import dev.skew.system.pekko.rewrite.NodeClassPath;
import dev.skew.system.pekko.rewrite.NodeCode;
import java.time.Duration;
import java.util.Map;
import java.util.function.Function;

/** Reads the section {@code pekko}. It finds the code that a scenario names, but runs none. */
public final class PekkoTable {

  private static final int MAX_INVARIANTS = 20;
  private static final String IDENTIFIER =
      "\\p{javaJavaIdentifierStart}\\p{javaJavaIdentifierPart}*";
  private static final String CLASS_PATH_REMEDY =
      "; check the name, and list the application's jars and directories in "
          + NodeClassPath.VARIABLE;

  private static final Shape<String> CLASS =
      new ParsedShape<>("class name", PekkoTable::existingClass, Function.identity());

  private static final Shape<GuardianName> GUARDIAN =
      new ParsedShape<>("class name", PekkoTable::guardian, GuardianName::toString);

  private static final Shape<String> RESOURCE =
      new ParsedShape<>("resource name", PekkoTable::existingResource, Function.identity());

  private static final Shape<String> SYSTEM_NAME =
      new ParsedShape<>("name", PekkoTable::systemName, Function.identity());

  private static final Shape<Map<String, SettingValue>> SETTINGS =
      new MapShape<>(
          new ParsedShape<>("path", PekkoTable::path, Function.identity()),
          new SettingValueShape());

  private static final Shape<PekkoSettings> SHAPE =
      ObjectShape.of("pekko", PekkoSettings.DEFAULT, "The application of the Pekko nodes.")
          .field(
              "guardian",
              Shapes.optional(GUARDIAN),
              PekkoSettings::guardian,
              "A class whose static `create()` or `apply()` returns the guardian behavior, or"
                  + " `CLASS::METHOD`. By default, nodes run the built-in application.")
          .field(
              "config",
              Shapes.optional(RESOURCE),
              PekkoSettings::config,
              "The configuration file on the class path; by default `application.conf`.")
          .field(
              "adapter",
              Shapes.optional(CLASS),
              PekkoSettings::adapter,
              "The `WorkloadAdapter` that turns reads and writes into messages.")
          .field(
              "invariants",
              Shapes.list(CLASS, 0, MAX_INVARIANTS),
              PekkoSettings::invariants,
              "The team's own `ClusterInvariant` classes.")
          .field(
              "systemName", SYSTEM_NAME, PekkoSettings::systemName, "The name of the actor system.")
          .field(
              "settings",
              SETTINGS,
              PekkoSettings::settings,
              "Values that replace those of the configuration file.")
          .field(
              "nodes",
              Shapes.byNode(SETTINGS),
              PekkoSettings::nodes,
              "Further settings for single nodes, such as `pekko.cluster.roles`.")
          .field(
              "databaseLatency",
              Scalars.duration(Duration.ZERO, Duration.ofMinutes(1)),
              PekkoSettings::databaseLatency,
              "The mean time of a request to the journal or another store of Pekko Persistence.")
          .makeRecord();

  public static final Section<PekkoSettings> SECTION =
      new Section<>("pekko", SHAPE, PekkoSettings.DEFAULT, "The application of the Pekko nodes.");

  private PekkoTable() {}

  private static GuardianName guardian(String text) {
    GuardianName name = GuardianName.parse(text);
    existingClass(name.className());
    require(
        name.method().stream().allMatch(method -> method.matches(IDENTIFIER)),
        "must be a class, or a class and its method such as com.example.Main::create",
        text);
    return name;
  }

  private static String existingClass(String name) {
    require(
        name.matches(IDENTIFIER + "(\\." + IDENTIFIER + ")*"),
        "must be the name of a class, such as com.example.Main or com.example.Main$Nested",
        name);
    if (!NodeCode.ofTeam().hasClass(name)) {
      throw new IllegalArgumentException("there is no class " + name + CLASS_PATH_REMEDY);
    }
    return name;
  }

  private static String existingResource(String name) {
    require(
        name.matches("([\\w-]+/)*[\\w.-]+\\.conf"),
        "must be the name of a resource that ends in .conf, such as application.conf",
        name);
    if (!NodeCode.ofTeam().hasResource(name)) {
      throw new IllegalArgumentException("there is no resource " + name + CLASS_PATH_REMEDY);
    }
    return name;
  }

  private static String systemName(String name) {
    require(name.matches("[a-zA-Z0-9][\\w-]*"), "must have only letters, digits, - and _", name);
    return name;
  }

  private static String path(String text) {
    String key = "([\\w-]+|\"[^\"\\\\\\p{Cntrl}]+\")";
    require(
        text.matches(key + "(\\." + key + ")*"),
        "must be the path of a setting, such as pekko.cluster.min-nr-of-members",
        text);
    return text;
  }

  private static void require(boolean isValid, String rule, String text) {
    if (!isValid) {
      throw new IllegalArgumentException(rule + ", got " + YamlNodes.shorten(text));
    }
  }
}
