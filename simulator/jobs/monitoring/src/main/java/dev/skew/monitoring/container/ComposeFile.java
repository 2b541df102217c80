package dev.skew.monitoring.container;

import dev.skew.kernel.text.YamlValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Finds the services of a Compose file and the services that they extend, and merges them. */
public final class ComposeFile {
  private static final int MAX_DEPTH = 10;

  /**
   * A service as one file defines it.
   *
   * @param file the file to which its paths are relative
   */
  public record Definition<F>(YamlValue value, F file) {}

  /** The value of a key of a service, as one definition states it. */
  public record Attribute<F>(String key, YamlValue value, F file) {}

  /** Opens the files that {@code extends} names. */
  public interface Opener<F> {
    /** Returns empty if the path leads to no file. */
    Optional<F> open(F from, YamlValue path);

    List<YamlValue> documentsOf(F file);
  }

  private ComposeFile() {}

  /** The first version of the format has its services at the top level. */
  public static Map<String, YamlValue> services(YamlValue document) {
    YamlValue section = document.at("services");
    if (section != null) {
      return section.peekEntries();
    }
    Map<String, YamlValue> entries = document.peekEntries();
    return entries.values().stream()
            .allMatch(each -> !each.textAt("image").isEmpty() || !each.textAt("build").isEmpty())
        ? entries
        : Map.of();
  }

  /**
   * The definitions to apply in turn, of which a service's own is the last. The first one still has
   * {@code extends} if that could not be followed.
   *
   * @param errors takes each value that Compose would refuse, with the reason
   */
  public static <F> List<Definition<F>> withExtended(
      Definition<F> own, Opener<F> files, BiConsumer<YamlValue, String> errors) {
    List<Definition<F>> chain = new ArrayList<>();
    Optional<Definition<F>> next = Optional.of(own);
    while (next.isPresent()) {
      Definition<F> child = next.get();
      chain.add(0, child);
      YamlValue reference = child.value().at("extends");
      if (reference != null && chain.size() > MAX_DEPTH) {
        errors.accept(
            reference, "extends itself, or more than " + MAX_DEPTH + " services; remove the cycle");
        break;
      }
      next = reference == null ? Optional.empty() : parentOf(child, reference, files, errors);
    }
    return chain;
  }

  private static <F> Optional<Definition<F>> parentOf(
      Definition<F> child,
      YamlValue reference,
      Opener<F> files,
      BiConsumer<YamlValue, String> errors) {
    String name = reference.textAt() + reference.textAt("service");
    YamlValue path = reference.at("file");
    Optional<F> file = path == null ? Optional.of(child.file()) : files.open(child.file(), path);
    if (file.isEmpty()) {
      return Optional.empty();
    }
    Optional<YamlValue> parent =
        path == null
            ? Optional.ofNullable(child.value().parent().at(name))
            : files.documentsOf(file.get()).stream()
                .flatMap(each -> Stream.ofNullable(services(each).get(name)))
                .findFirst();
    if (parent.isEmpty()) {
      errors.accept(reference, "extends an unknown service; define it, or correct the name");
    }
    return parent.map(each -> new Definition<>(each, file.get()));
  }

  /**
   * The values that remain when definitions are merged, in their order. A later value of a key adds
   * its entries to an earlier one.
   */
  public static <F> List<Attribute<F>> merge(List<Definition<F>> definitions) {
    List<Attribute<F>> remaining = new ArrayList<>();
    for (Definition<F> definition : definitions) {
      definition
          .value()
          .entries()
          .forEach(
              (key, value) -> {
                boolean isStated = !value.hasTag("!reset") && !value.isEmpty();
                if (discardsEarlier(value) || (isStated && key.matches("command|entrypoint"))) {
                  remaining.removeIf(each -> each.key().equals(key));
                }
                if (isStated) {
                  remaining.add(new Attribute<>(key, value, definition.file()));
                }
              });
    }
    return remaining;
  }

  /** Whether a service or a value has a tag that removes what earlier definitions state. */
  public static boolean discardsEarlier(YamlValue value) {
    return value.hasTag("!reset") || value.hasTag("!override");
  }

  /** An entry of {@code ports} in the short syntax, which has a colon if it is published. */
  public static String port(YamlValue entry) {
    String published = entry.textAt("published");
    return entry.isMap()
        ? (published.isEmpty() ? "" : published + ":") + entry.textAt("target")
        : entry.textAt();
  }

  /** The names that the {@code networks} of a service give it. */
  public static List<String> aliases(YamlValue networks) {
    return networks.peekEntries().values().stream()
        .flatMap(each -> each.itemsAt("aliases").stream())
        .map(YamlValue::textAt)
        .toList();
  }
}
