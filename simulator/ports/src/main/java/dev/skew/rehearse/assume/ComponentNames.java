package dev.skew.rehearse.assume;

import dev.skew.rehearse.scenario.DraftFacts;
import dev.skew.rehearse.scenario.Scenario;
import java.util.Locale;
import java.util.Map;

/**
 * Finds the component of a scenario that a user's own name means.
 *
 * @param aliases the component for each {@link #plain} name that is not its own
 */
public record ComponentNames(Map<String, String> aliases) {
  /** A name as deployment files can have it. */
  public static final String FORM = "[A-Za-z0-9][\\w.-]{0,252}";

  public static final ComponentNames NONE = new ComponentNames(Map.of());
  private static final int MAX_LENGTH = 50;

  public static ComponentNames of(Scenario scenario) {
    return new ComponentNames(DraftFacts.of(scenario).names());
  }

  /** Lowercase letters, digits and hyphens, starting with a letter. */
  public static String plain(String text) {
    String name = text.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
    name = name.matches("[a-z].*") ? name : "app-" + name;
    return name.substring(0, Math.min(name.length(), MAX_LENGTH)).replaceAll("-+$|(?<=-)-", "");
  }

  /** The name that a draft gives the component. */
  public String resolve(String name) {
    return aliases.getOrDefault(plain(name), plain(name));
  }
}
