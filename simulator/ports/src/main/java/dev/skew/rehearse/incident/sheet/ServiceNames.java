package dev.skew.rehearse.incident.sheet;

import java.text.Normalizer;
import java.util.Locale;
import java.util.regex.Pattern;

/** Derives the name of a service from that of a pod, a host or a legend. */
public final class ServiceNames {
  private static final int MAX_LENGTH = 50;

  /** Kubernetes generates suffixes without vowels. */
  private static final Pattern GENERATED =
      Pattern.compile(
          "(-[b-df-hj-np-tv-z2-9]{8,10})?-(?=.*\\d)[b-df-hj-np-tv-z2-9]{5}$|-[b-df-hj-np-tv-z2-9]{8,10}-[b-df-hj-np-tv-z2-9]{5}$");

  private ServiceNames() {}

  /** A name that a scenario accepts, without a pod's generated suffix; empty if there is none. */
  public static String of(String text) {
    String plain =
        Normalizer.normalize(text, Normalizer.Form.NFD)
            .replaceAll("\\p{M}", "")
            .toLowerCase(Locale.ROOT)
            .replaceAll("[^a-z0-9]+", "-")
            .replaceAll("^-|-$", "");
    String name = GENERATED.matcher(plain).replaceFirst("").replaceFirst("^(\\d.*[a-z])", "s-$1");
    if (name.length() > MAX_LENGTH) {
      name = name.substring(0, MAX_LENGTH - 4) + "%04x".formatted(name.hashCode() & 0xffff);
    }
    return name.matches("[a-z].*") ? name : "";
  }

  /** The service of a pod or a machine, whose name can end in a number. */
  public static String ofInstance(String text) {
    return of(text).replaceFirst("-\\d+$", "");
  }
}
