package dev.skew.rehearse.tune;

import static dev.skew.kernel.Checks.check;

import dev.skew.kernel.text.BundledText;
import dev.skew.kernel.text.Problems;
import dev.skew.kernel.text.YamlTree;
import dev.skew.kernel.text.YamlValue;
import dev.skew.observe.promql.Durations;
import dev.skew.rehearse.tune.rule.Trend;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads a catalog of faults from a YAML list. An entry has these keys:
 *
 * <ul>
 *   <li>{@code name}, {@code description}, {@code command}, {@code hurtsUsers} and {@code family},
 *       as in {@link PlannedFault}. The command lasts for the fault period, unless the entry has
 *       {@code every} or {@code once: true}.
 *   <li>{@code on}, {@code at}, {@code needs}, {@code mapped} and {@code risk}, as in {@link
 *       CatalogEntry}. Spaces separate several kinds or variables.
 *   <li>{@code aims}, {@code choice}, {@code always}, {@code blindSpotOf}, {@code buildUp}, {@code
 *       runtime}, {@code smallest} and {@code exhausts}, as in {@link FaultUse}. Each aim has the
 *       keys of an {@link Aim}.
 *   <li>{@code incident}, a map with the keys of an {@link IncidentRecipe}, if {@code skew train}
 *       can generate an incident from the fault, or a list of such maps. With {@code added: true},
 *       it is only for sizes that hurt users, and {@code on} can have several kinds.
 *   <li>{@code variants} and {@code sizes}, two lists of maps. The entry gives one fault for each
 *       combination. A map sets keys of the entry, or values for {@code ${key}} in its texts. Sizes
 *       are in ascending order.
 * </ul>
 *
 * <p>An entry in a catalog of routine events also has the keys of a {@link CatalogEvent}: {@code
 * perWeek}; {@code lasts}, or {@code standing: true}; {@code spares}; {@code logic} or {@code
 * errorsOnly}; and {@code systems: built-in} or {@code own} if it is not for both. Its command ends
 * by itself.
 *
 * <p>In a command, {@code ${duration}} is the fault period, and other variables are those of the
 * {@linkplain Targets target}. {@code ${600/work}} and {@code ${0.9*limit-memory}} give whole
 * numbers of at least 1. In a built-in system, {@code ${2*rate}} is twice the request rate.
 */
public final class FaultCatalog {

  private static final YamlTree.Kind KIND = new YamlTree.Kind("fault catalog", "a list of faults");
  private static final Pattern VARIABLE =
      Pattern.compile("\\$\\{(?:([0-9.]+)([*/]))?(\\w+)(?:-(\\w+))?}");
  private static final String[] KEYS =
      ("name description command once every hurtsUsers family variants sizes aims choice always blindSpotOf buildUp runtime incident on at needs mapped risk"
              + " smallest exhausts perWeek lasts standing spares logic errorsOnly systems")
          .split(" ", -1);
  private static final String[] AIM_KEYS =
      "metric signal job part when selects rejects fallback growsPerSecond growsPerRequest unless as"
          .split(" ", -1);

  private final YamlValue entry;
  private final Map<String, String> values = new HashMap<>(); // never iterated

  private FaultCatalog(YamlValue entry, Map<String, String> variant, Map<String, String> size) {
    this.entry = entry;
    values.putAll(scalars(entry.fields(KEYS)));
    values.putAll(variant);
    values.putAll(size);
  }

  /** The faults in a resource beside a class. */
  public static List<CatalogEntry> read(Class<?> owner, String resource) {
    return read(owner, resource, FaultCatalog::entry);
  }

  /** The routine events in a resource beside a class, for the built-in system with a label. */
  public static List<CatalogEvent> events(Class<?> owner, String resource, String plan) {
    return read(owner, resource, (item, size) -> item.event(plan));
  }

  private static <T> List<T> read(
      Class<?> owner, String resource, BiFunction<FaultCatalog, Integer, T> reader) {
    Problems problems = new Problems(resource);
    YamlValue root = YamlValue.read(BundledText.read(owner, resource), KIND, problems);
    List<T> faults = new ArrayList<>();
    for (YamlValue entry : root == null ? List.<YamlValue>of() : root.items()) {
      List<Map<String, String>> sizes = maps(entry, "sizes");
      for (Map<String, String> variant : maps(entry, "variants")) {
        for (int i = 0; i < sizes.size(); i++) {
          faults.add(reader.apply(new FaultCatalog(entry, variant, sizes.get(i)), i + 1));
        }
      }
    }
    check(problems.count() == 0, "invalid fault catalog: %s", problems.inOrder());
    return List.copyOf(faults);
  }

  private static List<Map<String, String>> maps(YamlValue entry, String key) {
    return entry.at(key) == null
        ? List.of(Map.of())
        : entry.itemsAt(key).stream().map(each -> scalars(each.entries())).toList();
  }

  static Map<String, String> scalars(Map<String, YamlValue> fields) {
    Map<String, String> texts = new TreeMap<>();
    fields.forEach(
        (key, value) -> {
          if (value.isScalar()) {
            texts.put(key, value.text());
          }
        });
    return texts;
  }

  private CatalogEntry entry(int size) {
    return new CatalogEntry(
        fault(size),
        words("on"),
        text("at"),
        words("needs"),
        text("mapped"),
        text("risk"),
        incidents(true));
  }

  private CatalogEvent event(String plan) {
    return new CatalogEvent(
        text("systems").equals("own") ? "" : plan,
        !text("systems").equals("built-in"),
        entry(1),
        Double.parseDouble(text("perWeek")),
        isSet("standing") ? 0 : Durations.parse(text("lasts")),
        entry.at("spares") == null
            ? List.of()
            : entry.itemsAt("spares").stream().map(this::aim).toList(),
        isSet("errorsOnly")
            ? CatalogEvent.Blame.ERRORS
            : isSet("logic") ? CatalogEvent.Blame.LOGIC : CatalogEvent.Blame.SETTINGS);
  }

  private List<String> words(String key) {
    return text(key).isEmpty() ? List.of() : List.of(text(key).split(" ", -1));
  }

  private PlannedFault fault(int size) {
    Optional<String> every = Optional.of(text("every")).filter(each -> !each.isEmpty());
    return new PlannedFault(
        text("name"),
        text("description"),
        text("command"),
        every.isEmpty() && !isSet("once") && !values.containsKey("perWeek"),
        every,
        text(values.containsKey("family") ? "family" : "name"),
        size,
        isSet("hurtsUsers"),
        entry.at("aims") == null ? Optional.empty() : Optional.of(use()),
        incidents(false).stream().findFirst());
  }

  private List<IncidentRecipe> incidents(boolean areAdded) {
    YamlValue block = entry.at("incident");
    if (block == null || (areAdded && !isSet("hurtsUsers"))) {
      return List.of();
    }
    List<IncidentRecipe> recipes = new ArrayList<>();
    for (YamlValue each : block.isList() ? block.items() : List.of(block)) {
      Map<String, String> keys =
          scalars(each.fields("on", "added", "command", "story", "check", "repair"));
      keys.replaceAll((key, value) -> expand(value).strip());
      if (Boolean.parseBoolean(keys.get("added")) == areAdded) {
        for (String kind : keys.getOrDefault("on", "").split(" ", -1)) {
          recipes.add(incident(kind, keys));
        }
      }
    }
    return recipes;
  }

  private IncidentRecipe incident(String kind, Map<String, String> keys) {
    return new IncidentRecipe(
        kind,
        keys.getOrDefault("command", text("command")),
        keys.getOrDefault("story", ""),
        keys.getOrDefault("check", "").lines().toList(),
        keys.getOrDefault("repair", "").lines().toList());
  }

  private FaultUse use() {
    Set<FaultUse.Extreme> extremes = EnumSet.noneOf(FaultUse.Extreme.class);
    if (isSet("smallest")) {
      extremes.add(FaultUse.Extreme.SMALLEST);
    }
    if (isSet("exhausts")) {
      extremes.add(FaultUse.Extreme.EXHAUSTING);
    }
    return new FaultUse(
        entry.itemsAt("aims").stream().map(this::aim).toList(),
        optional("choice"),
        isSet("always") ? FaultUse.Inclusion.ALWAYS : FaultUse.Inclusion.ON_DEMAND,
        optional("blindSpotOf"),
        Durations.parse(values.getOrDefault("buildUp", "0s")),
        optional("runtime"),
        extremes);
  }

  private Optional<String> optional(String key) {
    return Optional.of(text(key)).filter(each -> !each.isEmpty());
  }

  private Aim aim(YamlValue aim) {
    Map<String, String> keys = scalars(aim.fields(AIM_KEYS));
    return new Aim(
        expand(keys.getOrDefault("metric", ".*")),
        keys.getOrDefault("signal", ".*"),
        expand(keys.getOrDefault("job", ".*")),
        Aim.Part.valueOf(keys.getOrDefault("part", "any").toUpperCase(Locale.ROOT)),
        Optional.ofNullable(keys.get("when"))
            .map(name -> Trend.valueOf(name.toUpperCase(Locale.ROOT))),
        labels(aim.at("selects")),
        labels(aim.at("rejects")),
        Boolean.parseBoolean(keys.get("fallback")),
        Double.parseDouble(keys.getOrDefault("growsPerSecond", "0")),
        Double.parseDouble(keys.getOrDefault("growsPerRequest", "0")),
        keys.getOrDefault("unless", ""),
        Aim.Form.valueOf(keys.getOrDefault("as", "any").toUpperCase(Locale.ROOT)));
  }

  private Map<String, String> labels(@Nullable YamlValue map) {
    Map<String, String> labels = scalars(map == null ? Map.of() : map.entries());
    labels.replaceAll((name, value) -> expand(value));
    return Collections.unmodifiableMap(labels);
  }

  private boolean isSet(String key) {
    return Boolean.parseBoolean(values.get(key));
  }

  private String text(String key) {
    return expand(values.getOrDefault(key, "")).strip();
  }

  private String expand(String text) {
    return expand(text, values);
  }

  /** Replaces each variable that has a value. */
  static String expand(String text, Map<String, String> values) {
    return VARIABLE
        .matcher(text)
        .replaceAll(match -> Matcher.quoteReplacement(valueOf(match, values)));
  }

  private static String valueOf(MatchResult match, Map<String, String> values) {
    String value = values.get(match.group(3));
    String less = match.group(4) == null ? "0" : values.get(match.group(4));
    if (value == null || less == null) {
      return match.group();
    }
    if (match.group(1) == null) {
      return value;
    }
    double number = Double.parseDouble(match.group(1));
    double operand = Double.parseDouble(value);
    double result = match.group(2).equals("*") ? number * operand : number / operand;
    return Long.toString(Math.max(1, Math.round(result - Double.parseDouble(less))));
  }
}
