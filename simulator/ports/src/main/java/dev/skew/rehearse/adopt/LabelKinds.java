package dev.skew.rehearse.adopt;

import dev.skew.kernel.text.BundledText;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What the name of a label says about it, by the table {@code label-names.txt}. */
final class LabelKinds {
  private static final String ATTRIBUTE = "attribute:";
  private static final Map<String, Pattern> NAMES = new LinkedHashMap<>();

  static {
    for (String line : BundledText.lines(LabelKinds.class, "label-names.txt")) {
      String[] words = line.split(" +", 2);
      NAMES.put(words[0], Pattern.compile(words[1]));
    }
  }

  private LabelKinds() {}

  /** Whether all targets of one installation have the same value, as with a cluster. */
  static boolean isInstallation(String label) {
    return is("installation", label);
  }

  /** Whether it commonly names the application that a target belongs to. */
  static boolean isApplication(String label) {
    return is("application", label);
  }

  /** Whether its value can be the name of a service. A namespace holds several. */
  static boolean canNameService(String label) {
    return isApplication(label) && !isNamespace(label);
  }

  /** Whether one value stands for one service, unlike that of a team. */
  static boolean isIdentity(String label) {
    return isService(label) || is("workload", label);
  }

  /** Whether its value is commonly the very name of a service. */
  static boolean isService(String label) {
    return is("service", label);
  }

  /** Whether a value is the name of a platform's component or namespace. */
  static boolean isInfrastructure(String value) {
    return is("infrastructure", value);
  }

  /** Whether it names the machine or the pod of a target. */
  static boolean isInstance(String label) {
    return is("instance", label);
  }

  static boolean isNamespace(String label) {
    return is("namespace", label);
  }

  /** The same text for all spellings of a namespace; any other label is its own kind. */
  static String kindOf(String label) {
    return isNamespace(label) ? "namespace" : label;
  }

  /** Whether it tells the series of one target apart, so that it is never a target label. */
  static boolean isDimension(String label) {
    return is("dimension", label);
  }

  /** The attributes of signals that it can stand for. */
  static Stream<String> attributes(String label) {
    return NAMES.keySet().stream()
        .filter(kind -> kind.startsWith(ATTRIBUTE) && is(kind, label))
        .map(kind -> kind.substring(ATTRIBUTE.length()));
  }

  private static boolean is(String kind, String label) {
    return Objects.requireNonNull(NAMES.get(kind)).matcher(label).matches();
  }
}
