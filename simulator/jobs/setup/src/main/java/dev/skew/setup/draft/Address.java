package dev.skew.setup.draft;

import dev.skew.rehearse.init.Products;
import dev.skew.rehearse.init.Setting;
import dev.skew.rehearse.scenario.ComposeAddress;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A host that a setting names.
 *
 * @param scheme empty unless it is part of a URL
 * @param port 0 if there is none
 * @param isCertain whether it is an address even if no component has that name
 * @param isPrivate whether the host must not be copied, because it may be part of a secret
 */
record Address(String scheme, String host, int port, boolean isCertain, boolean isPrivate) {

  private static final int MAX_TOKEN_LENGTH = 2_000;
  private static final Pattern TOKEN = Pattern.compile("[^\\s,;=\"'`()\\[\\]{}<>|]++");
  private static final Pattern FORM =
      Pattern.compile(
          "(?:(?:jdbc:|r2dbc:)?(?<scheme>[a-z][a-z0-9]*+)(?:\\+[a-z0-9]++)?://(?:(?<=dns://)/)?"
              + "|[^@]*+@(?=.*:\\d))?"
              + "(?<host>[a-z0-9][a-z0-9_.-]{0,252}+)(?::(?<port>\\d{1,5})?)?(?:(?!//[^?])[/?].*)?");

  /** Parameters of a URL that contain an at sign, as a password can. */
  private static final Pattern PARAMETER_WITH_AT =
      Pattern.compile("[?;&]\\w{1,40}+=[^\\s@]{0,500}+@\\S*+");

  /** Keys whose value is an address. */
  private static final Pattern ADDRESS_KEY =
      Pattern.compile(
          "(?i)(host(s|name)?|addr(s|ess|esses)?|endpoints?|ur[li]s?|brokers?|servers|dsn"
              + "|connection_?string):?$");

  /** Keys whose value is an address if a component has that name. */
  private static final Pattern REFERENCE_KEY =
      Pattern.compile(
          "(?i)(^-h|server|source|nodes|seeds|upstream|backend|(?<!^dd|^k)_service|_svc|_pass):?$");

  /** Keys for the addresses under which a program is reached, or those that it allows. */
  private static final Pattern INBOUND_KEY =
      Pattern.compile(
          "(?i)public|origin|cors|redirect|callback|allow|trusted|advertise|listen|bind|proxy$"
              + "|virtual_host|letsencrypt|site_url|root_url|^app_url|^base_url|resource_attr");

  private static final Pattern SECRET_KEY =
      Pattern.compile(
          "(?i)passw|(?<!proxy|cgi|grpc)_pass\\b|pwd|secret|token|(?<!val)key\\b|credential");

  static boolean isAddressKey(String key) {
    return ADDRESS_KEY.matcher(key).find() && !INBOUND_KEY.matcher(key).find();
  }

  /**
   * The addresses in a setting. A host takes the port of a variable beside it, as DB_HOST does that
   * of DB_PORT.
   *
   * @param variables the variables, by their names in upper case
   */
  static List<Address> in(Setting setting, Map<String, String> variables) {
    String key = setting.key().toUpperCase(Locale.ROOT);
    String port =
        variables.getOrDefault(key.replaceFirst("(HOST(NAME)?|SERVER|ADDR(ESS)?)$", "PORT"), "");
    return in(setting).stream()
        .map(
            each ->
                each.port == 0 && each.scheme.isEmpty() && port.matches("\\d{1,5}")
                    ? new Address("", each.host, Integer.parseInt(port), true, each.isPrivate)
                    : each)
        .toList();
  }

  /** The addresses in a setting: URLs, hosts with a port, and names after a key such as host. */
  static List<Address> in(Setting setting) {
    boolean isSecretKey = SECRET_KEY.matcher(setting.key()).find();
    if (setting.origin() == Setting.Origin.MISSING
        || (INBOUND_KEY.matcher(setting.key()).find() && setting.origin() != Setting.Origin.FILE)) {
      return List.of();
    }
    String plain = PARAMETER_WITH_AT.matcher(setting.value()).replaceAll("");
    String text = withoutUserInfo(plain);
    boolean isPrivate =
        isSecretKey
            || plain.length() < setting.value().length()
            || setting.origin() == Setting.Origin.SECRET
            || setting.key().toLowerCase(Locale.ROOT).contains("hook");
    Set<Address> found = new LinkedHashSet<>();
    String key = setting.key();
    Matcher token = TOKEN.matcher(text);
    while (token.find()) {
      String word = token.group();
      if (word.length() > MAX_TOKEN_LENGTH || (word.equals("-") && token.start() > 0)) {
        continue;
      }
      boolean isKey = text.startsWith("=", token.end()) && !word.contains(":");
      if (!isKey && !INBOUND_KEY.matcher(key).find()) {
        parse(word.toLowerCase(Locale.ROOT), key, isPrivate).ifPresent(found::add);
      }
      key =
          text.startsWith(",", token.end()) || word.equals(":") || word.contains("@") ? key : word;
    }
    return List.copyOf(found);
  }

  /** Removes everything up to the last {@code @} of each URL, whatever a password contains. */
  private static String withoutUserInfo(String value) {
    StringBuilder text = new StringBuilder();
    for (String part : value.replaceAll("(?m)^[ \\t]*+#.*", "").split("(?<=://)|(?=\\s)", -1)) {
      boolean isInUrl = text.length() >= 3 && text.substring(text.length() - 3).equals("://");
      text.append(isInUrl ? part.substring(part.lastIndexOf('@') + 1) : part);
    }
    return text.toString();
  }

  private static Optional<Address> parse(String word, String key, boolean isPrivate) {
    Matcher form = FORM.matcher(word);
    if (!form.matches()) {
      return Optional.empty();
    }
    String scheme = Objects.requireNonNullElse(form.group("scheme"), "");
    String host = form.group("host").replaceFirst("\\.$", "");
    int port = form.group("port") == null ? 0 : Integer.parseInt(form.group("port"));
    boolean isSecret = SECRET_KEY.matcher(key).find();
    if (scheme.isEmpty() && (word.endsWith(":") || (isSecret && !isAddressKey(key)))) {
      return Optional.empty();
    }
    boolean isCertain = !scheme.isEmpty() || isAddressKey(key) || Products.byPort(port).isPresent();
    boolean isPossible =
        port >= 80
            || host.contains(".svc")
            || key.equalsIgnoreCase(host)
            || REFERENCE_KEY.matcher(key).find();
    return isCertain || isPossible
        ? Optional.of(new Address(scheme, host, port, isCertain, isPrivate || isSecret))
        : Optional.empty();
  }

  /** Whether it is the program's own machine, or no host name at all. */
  boolean isLocal() {
    return host.matches("localhost|127\\..*|0\\.0\\.0\\.0|\\d+|true|false|none|null")
        || scheme.matches("file|unix|sqlite3?|classpath|s3|gs");
  }

  /** Its scheme, host and port as a variable of a scenario; empty if a scenario cannot hold it. */
  Optional<ComposeAddress> inVariable(String variable, String component) {
    String value = scheme.isEmpty() ? plain() : scheme + "://" + plain();
    return variable.matches(ComposeAddress.VARIABLE_FORM)
            && value.matches(ComposeAddress.VALUE_FORM)
            && !host.matches("[\\d.]+")
        ? Optional.of(new ComposeAddress(variable, value, component))
        : Optional.empty();
  }

  /** The host and the port. */
  String plain() {
    return port == 0 ? host : host + ":" + port;
  }
}
