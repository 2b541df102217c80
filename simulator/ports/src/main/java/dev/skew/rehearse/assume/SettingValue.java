package dev.skew.rehearse.assume;

import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A value for a setting, such as {@code api:postgres.timeout=none}: an answer, or an assumption.
 */
public record SettingValue(SettingName name, String value) {
  private static final String NAME = ComponentNames.FORM;
  private static final Pattern FORM =
      Pattern.compile("(" + NAME + ")(?::(" + NAME + "))?\\.(\\w{1,30})=(.*)");

  public SettingValue {
    if (!name.aspect().accepts(value)) {
      throw new IllegalArgumentException(
          "expected %s for %s".formatted(name.aspect().expected(), name.text()));
    }
  }

  /** Whether a text is meant as one, as opposed to another kind of correction. */
  public static boolean isMeantBy(String text) {
    String subject = text.split("=", 2)[0].strip().toLowerCase(Locale.ROOT);
    return Stream.of(Aspect.values()).anyMatch(each -> subject.endsWith("." + each.label()));
  }

  /**
   * Reads the argument of {@code --set}, without any comment after a {@code #}.
   *
   * @throws IllegalArgumentException with what was expected
   */
  public static SettingValue parse(String text) {
    Matcher parts = FORM.matcher(text.replaceAll("(?s)#.*|\\s", ""));
    if (!parts.matches()) {
      throw new IllegalArgumentException(
          "expected NAME.SETTING=VALUE or CALLER:CALLEE.SETTING=VALUE, such as api:db.timeout=none");
    }
    String callee = Objects.requireNonNullElse(parts.group(2), "");
    Aspect aspect = aspect(parts.group(3));
    if (!callee.isEmpty() && aspect.scope != Aspect.Scope.CALL) {
      throw new IllegalArgumentException(
          "expected one name before .%s, which is no setting of a call".formatted(aspect.label()));
    }
    return new SettingValue(
        new SettingName(parts.group(1), callee, aspect), parts.group(4).toLowerCase(Locale.ROOT));
  }

  private static Aspect aspect(String label) {
    return Stream.of(Aspect.values())
        .filter(each -> each.label().equalsIgnoreCase(label))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "expected one of the settings "
                        + Stream.of(Aspect.values())
                            .map(Aspect::label)
                            .collect(Collectors.joining(", "))));
  }

  public String text() {
    return name.text() + "=" + value;
  }

  public boolean is(String other) {
    return value.equals(other);
  }

  /** What it means, as a clause that can follow "if". */
  public String clause() {
    String form =
        switch (name.aspect()) {
          case TIMEOUT ->
              is(Aspect.NONE)
                  ? "%s's calls to %s never time out"
                  : "%s's calls to %s time out (%s)";
          case WAIT ->
              is(Aspect.NONE)
                  ? "%s waits without limit for a connection to %s"
                  : "%s stops waiting for a connection to %s (%s)";
          case RETRIES -> is("0") ? "%s does not retry calls to %s" : "%s retries calls to %s";
          case KEEPALIVE ->
              is("0s") ? "%s connects to %s for each call" : "%s keeps its connections to %s open";
          case OPTIONAL ->
              is("true") ? "%s's requests succeed without %s" : "%s's requests fail without %s";
          case TTL ->
              is(Aspect.NONE)
                  ? "the entries of %s never expire"
                  : "the entries of %1$s expire (%3$s)";
          case DELIVERIES ->
              is("1") ? "%s delivers a message only once" : "%s delivers a failed message again";
          case HEALTH ->
              is(Aspect.NONE)
                  ? "%s's health check calls no database"
                  : "%s's health check calls its databases";
          case ABANDONED ->
              switch (value) {
                case "as-499" -> "%s counts abandoned requests as 499";
                case "never" -> "%s does not count abandoned requests";
                default -> "%s counts abandoned requests when they finish";
              };
          case WORKERS ->
              is(Aspect.UNLIMITED) ? "%s never runs out of workers" : "%1$s has %3$s workers";
          case POOL -> is(Aspect.NONE) ? "%s has no pool for %s" : "%s has a pool for %s (%s)";
          case PATIENCE -> "%1$s give up after %3$s";
          case SCRAPES ->
              is("workers") ? "scrapes of %s wait for a worker" : "scrapes of %s need no worker";
        };
    return form.formatted(name.component(), name.callee(), value);
  }
}
