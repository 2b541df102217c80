package dev.skew.rehearse.tune;

import dev.skew.kernel.text.YamlValue;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reads a catalog of faults from a YAML list. Extensions use this format through {@link
 * PlannedSystem#ofCatalog}, so its keys must keep their meaning. An item has these keys:
 *
 * <ul>
 *   <li>{@code name}, {@code description}, {@code command}, {@code hurtsUsers} and {@code family},
 *       as in {@link PlannedFault}. The command lasts for the fault period, unless the item has
 *       {@code every} or {@code once: true}.
 *   <li>{@code on} (the kinds of target), {@code at} (the built-in target), {@code needs}, {@code
 *       settles}, {@code risk}, {@code stopsWork} and {@code headline}, as in {@link CatalogEntry}.
 *       Spaces separate several kinds or variables.
 *   <li>{@code mapped}: {@code true} if every coverage map has the fault, or a variable that its
 *       target must have for that. With {@code totalLoss: true}, it leaves nothing of its target to
 *       serve requests, and a map runs it first.
 *   <li>{@code aims}, {@code choice} (the choice group), {@code always}, {@code blindSpotOf} (the
 *       obvious fault), {@code buildUp}, {@code runtime}, {@code smallest} and {@code exhausts}, as
 *       in {@link FaultUse}. Each aim has the keys of an {@link Aim}.
 *   <li>{@code incident}, a map with the keys of an {@link IncidentRecipe}, if {@code skew train}
 *       can generate an incident from the fault, or a list of such maps. An incident with {@code
 *       added: true} exists only for the sizes that hurt users, and its {@code on} can have several
 *       kinds.
 *   <li>{@code variants} and {@code sizes}, two lists of maps. The item gives one fault for each
 *       combination. A map sets keys of the item, or values for {@code ${key}} in its texts. Sizes
 *       are in ascending order.
 * </ul>
 *
 * <p>Each built-in fault type has one <em>entry</em>: the item whose {@code defines} is the type's
 * command. The entry omits the keys above if no plan runs it, and other items can run the type in
 * other ways. An entry has these further keys, which are not part of the stable API:
 *
 * <ul>
 *   <li>{@code drill}, the labels of the classes that identify the fault in a drill, the exact one
 *       first; and {@code cause}, if a course drill expects other classes than the first.
 *   <li>{@code classes}, the drill classes that it introduces, with their hints and repairs. {@code
 *       ClassDefinition} describes them.
 *   <li>{@code phrases} and {@code words}, by which {@code skew import} recognizes the fault and
 *       its end. The shared {@code vocabulary.yaml} describes them.
 * </ul>
 *
 * <p>In a command, {@code ${duration}} is the fault period, {@code ${afterFirstMinute}} is a minute
 * less, and other {@linkplain CatalogVariables variables} are those of the {@linkplain Targets
 * target}. In a built-in system, {@code ${2*rate}} is twice the request rate.
 */
public final class FaultCatalog {

  private static final String[] KEYS = {
    "name",
    "description",
    "headline",
    "command",
    "once",
    "every",
    "hurtsUsers",
    "stopsWork",
    "family",
    "variants",
    "sizes",
    "aims",
    "choice",
    "always",
    "blindSpotOf",
    "buildUp",
    "runtime",
    "incident",
    "on",
    "at",
    "needs",
    "mapped",
    "totalLoss",
    "risk",
    "smallest",
    "exhausts",
    "settles",
    "defines",
    "drill",
    "cause",
    "classes",
    "words",
    "phrases"
  };

  /**
   * The incidents of an item: those that model 3 already had, and those marked as {@code added}.
   */
  private record Incidents(List<IncidentRecipe> original, List<IncidentRecipe> added) {}

  private FaultCatalog() {}

  /** The faults in a resource beside a class. */
  public static List<CatalogEntry> read(Class<?> owner, String resource) {
    return CatalogItem.readAll(owner, resource, KEYS, FaultCatalog::entries).stream()
        .flatMap(List::stream)
        .toList();
  }

  private static List<CatalogEntry> entries(CatalogItem item) {
    if (item.has("defines") && !isPlanned(item)) {
      return List.of();
    }
    List<CatalogEntry> entries = new ArrayList<>();
    for (CatalogItem variant : item.copiesFor("variants")) {
      List<CatalogItem> sizes = variant.copiesFor("sizes");
      for (int i = 0; i < sizes.size(); i++) {
        entries.add(entry(sizes.get(i), i + 1));
      }
    }
    return entries;
  }

  private static boolean isPlanned(CatalogItem item) {
    return item.has("name") || item.has("family") || item.has("command");
  }

  private static CatalogEntry entry(CatalogItem item, int size) {
    Incidents incidents = incidents(item);
    Optional<String> every = item.optional("every");
    boolean isSustained = every.isEmpty() && !item.isTrue("once");
    PlannedFault fault =
        new PlannedFault(
            item.text("name"),
            item.text("description"),
            item.text("command"),
            isSustained,
            every,
            item.optional("family").orElse(item.text("name")),
            size,
            item.isTrue("hurtsUsers"),
            item.has("aims") ? Optional.of(use(item)) : Optional.empty(),
            incidents.original.stream().findFirst());
    return new CatalogEntry(
        fault,
        item.optional("headline"),
        item.words("on"),
        item.optional("at"),
        item.words("needs"),
        mapping(item),
        item.optional("risk"),
        item.isTrue("stopsWork") || item.isTrue("totalLoss"),
        item.isTrue("settles"),
        fault.hurtsUsers() ? incidents.added : List.of());
  }

  private static Optional<CatalogEntry.Mapping> mapping(CatalogItem item) {
    return item.optional("mapped")
        .map(value -> value.equals("true") ? List.<String>of() : List.of(value))
        .map(needs -> new CatalogEntry.Mapping(needs, item.isTrue("totalLoss")));
  }

  private static FaultUse use(CatalogItem item) {
    Set<FaultUse.Extreme> extremes = EnumSet.noneOf(FaultUse.Extreme.class);
    if (item.isTrue("smallest")) {
      extremes.add(FaultUse.Extreme.SMALLEST);
    }
    if (item.isTrue("exhausts")) {
      extremes.add(FaultUse.Extreme.EXHAUSTING);
    }
    return new FaultUse(
        item.aims("aims"),
        item.optional("choice"),
        item.isTrue("always") ? FaultUse.Inclusion.ALWAYS : FaultUse.Inclusion.ON_DEMAND,
        item.optional("blindSpotOf"),
        item.millis("buildUp").orElse(0L),
        item.optional("runtime"),
        extremes);
  }

  private static Incidents incidents(CatalogItem item) {
    YamlValue block = item.yaml().at("incident");
    if (block == null) {
      return new Incidents(List.of(), List.of());
    }
    List<IncidentRecipe> original = new ArrayList<>();
    List<IncidentRecipe> added = new ArrayList<>();
    for (YamlValue each : block.isList() ? block.items() : List.of(block)) {
      Map<String, String> keys =
          CatalogItem.scalars(
              each.fields(
                  "on",
                  "added",
                  "command",
                  "story",
                  "check",
                  "repair",
                  "composeCheck",
                  "composeRepair"));
      keys.replaceAll((key, value) -> item.expand(value).strip());
      List<IncidentRecipe> recipes = Boolean.parseBoolean(keys.get("added")) ? added : original;
      for (String kind : keys.getOrDefault("on", "").split(" ", -1)) {
        recipes.add(
            new IncidentRecipe(
                kind,
                keys.getOrDefault("command", item.text("command")),
                keys.getOrDefault("story", ""),
                keys.getOrDefault("check", "").lines().toList(),
                keys.getOrDefault("repair", "").lines().toList(),
                new IncidentRecipe.Lines(
                    keys.getOrDefault("composeCheck", "").lines().toList(),
                    keys.getOrDefault("composeRepair", "").lines().toList())));
      }
    }
    return new Incidents(original, added);
  }
}
