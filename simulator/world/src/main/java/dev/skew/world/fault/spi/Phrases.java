package dev.skew.world.fault.spi;

import dev.skew.world.fault.Fault;
import dev.skew.world.fault.NodeSelector;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Puts the faults of one command into words. {@link FaultType#phrase} describes the templates. */
final class Phrases<F extends Fault> {

  private static final Pattern PLACEHOLDER = Pattern.compile("\\{([a-z-]+)}");
  private static final Pattern OPTIONAL_PART = Pattern.compile("\\[([^\\]]*)]");

  private final Verb<F> verb;
  private final Map<Setting, String> special = new LinkedHashMap<>();
  private String general = "";

  /** A flag and its value as written in a command, which is empty for a switch. */
  private record Setting(String flag, String value) {}

  Phrases(Verb<F> verb) {
    this.verb = verb;
  }

  void set(String template) {
    general = checked(template);
  }

  void add(String setting, String template) {
    String[] words = setting.substring("--".length()).split(" ", 2);
    Flag<?> flag = binding(words[0]).flag();
    String value = flag.isSwitch() ? "" : words[1];
    var unused = flag.read().apply(value); // rejects an unknown choice
    special.put(new Setting(flag.name(), value), checked(template));
  }

  private String checked(String template) {
    flagsIn(template).forEach(this::binding);
    return template;
  }

  boolean isEmpty() {
    return general.isEmpty() && special.isEmpty();
  }

  /** The flags that its template does not name follow in parentheses, so that none is lost. */
  String of(F fault) {
    Set<String> unnamed = new LinkedHashSet<>();
    verb.bindings().stream()
        .filter(each -> !each.isDefault(fault))
        .forEach(each -> unnamed.add(each.flag().name()));
    Optional<Setting> setting =
        special.keySet().stream().filter(each -> has(fault, each)).findFirst();
    String template = withoutDefaults(setting.map(special::get).orElse(general), unnamed);
    setting.ifPresent(each -> unnamed.remove(each.flag()));
    flagsIn(template).forEach(unnamed::remove);
    String text = template.isEmpty() ? verb.summary() : filled(template, fault);
    return text + remark(unnamed, fault);
  }

  private boolean has(F fault, Setting setting) {
    Verb.Binding<F, ?> binding = binding(setting.flag());
    return binding.flag().isSwitch()
        ? !binding.isDefault(fault)
        : binding.valueOf(fault).equals(setting.value());
  }

  private static String withoutDefaults(String template, Set<String> givenFlags) {
    return OPTIONAL_PART
        .matcher(template)
        .replaceAll(
            part ->
                givenFlags.containsAll(flagsIn(part.group(1)))
                    ? Matcher.quoteReplacement(part.group(1))
                    : "");
  }

  private String filled(String template, F fault) {
    return PLACEHOLDER
        .matcher(template)
        .replaceAll(flag -> Matcher.quoteReplacement(wordsFor(binding(flag.group(1)), fault)));
  }

  private String wordsFor(Verb.Binding<F, ?> binding, F fault) {
    Object value = binding.get().apply(fault);
    if (value instanceof NodeSelector nodes) {
      return nodes.inWords();
    }
    // A command may encode a text, such as a key. It stays encoded if it has control characters.
    return value instanceof String text && text.chars().noneMatch(Character::isISOControl)
        ? text
        : binding.valueOf(fault);
  }

  private String remark(Set<String> flags, F fault) {
    List<String> settings =
        flags.stream()
            .map(flag -> (flag.replace('-', ' ') + " " + binding(flag).valueOf(fault)).strip())
            .toList();
    return settings.isEmpty() ? "" : " (" + String.join(", ", settings) + ")";
  }

  private static List<String> flagsIn(String template) {
    return PLACEHOLDER.matcher(template).results().map(each -> each.group(1)).toList();
  }

  private Verb.Binding<F, ?> binding(String flag) {
    return verb.bindings().stream()
        .filter(each -> each.flag().name().equals(flag))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException(verb.call() + " has no flag --" + flag));
  }
}
