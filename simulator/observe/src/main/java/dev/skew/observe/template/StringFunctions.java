package dev.skew.observe.template;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import dev.skew.kernel.text.YamlText;
import dev.skew.observe.promql.GoTemplate;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The string functions of templates. */
final class StringFunctions {

  private StringFunctions() {}

  /** Capitalizes each word; a word ends at anything but letters, digits and {@code _}. */
  static String title(String text) {
    StringBuilder titled = new StringBuilder(text.length());
    boolean isInWord = false;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      titled.append(isInWord ? c : Character.toTitleCase(c));
      isInWord = Character.isLetterOrDigit(c) || c == '_';
    }
    return titled.toString();
  }

  static boolean matches(String expression, String text) {
    return compile(expression, "").matcher(text).find();
  }

  /** Supports Go's {@code $1} and <code>${name}</code> in the replacement. */
  static String replaceAll(String expression, String replacement, String text) {
    Matcher matcher = compile(expression, "regexp: Compile(`" + expression + "`): ").matcher(text);
    StringBuilder replaced = new StringBuilder();
    int position = 0;
    while (matcher.find()) {
      replaced.append(text, position, matcher.start());
      replaced.append(GoTemplate.expand(replacement, matcher));
      position = matcher.end();
    }
    return replaced.append(text, position, text.length()).toString();
  }

  private static Pattern compile(String expression, String context) {
    try {
      return Pattern.compile(expression);
    } catch (PatternSyntaxException e) {
      throw new IllegalArgumentException(context + e.getMessage(), e);
    }
  }

  /** Returns the host of {@code host:port} or {@code [host]:port}; other input is unchanged. */
  static String withoutPort(String hostAndPort) {
    int colon = hostAndPort.lastIndexOf(':');
    if (colon < 0) {
      return hostAndPort;
    }
    String host = hostAndPort.substring(0, colon);
    if (host.startsWith("[") && host.endsWith("]")) {
      return host.substring(1, host.length() - 1);
    }
    return host.indexOf(':') < 0 && host.indexOf('[') < 0 ? host : hostAndPort;
  }

  /** Strips the domain from a host name, keeping the port; IP addresses are unchanged. */
  static String withoutDomain(String hostAndPort) {
    String host = withoutPort(hostAndPort);
    String port =
        host.equals(hostAndPort) ? "" : hostAndPort.substring(hostAndPort.lastIndexOf(':'));
    boolean isAddress = host.indexOf(':') >= 0 || host.matches("[0-9]{1,3}(\\.[0-9]{1,3}){3}");
    int dot = host.indexOf('.');
    return isAddress || dot < 0 ? hostAndPort : host.substring(0, dot) + port;
  }

  /** Returns the path of an expression's graph or table in the Prometheus UI. */
  static String link(String expression, int tab) {
    return "/graph?g0.expr=" + urlQuery(expression) + "&g0.tab=" + tab;
  }

  /** Returns the path of a URL, which may be empty. */
  static String path(String url) {
    int scheme = url.indexOf("://");
    int slash = url.indexOf('/', scheme < 0 ? 0 : scheme + 3);
    return slash < 0 ? "" : url.substring(slash);
  }

  /** Java's encoder differs from Go's by keeping an asterisk and escaping a tilde. */
  static String urlQuery(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("*", "%2A").replace("%7E", "~");
  }

  /** Escapes text for a JavaScript string literal. */
  static String javaScript(String text) {
    StringBuilder escaped = new StringBuilder();
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '\\' || c == '\'' || c == '"') {
        escaped.append('\\').append(c);
      } else if (c < ' ' || "<>&=".indexOf(c) >= 0) {
        escaped.append("\\u%04X".formatted((int) c));
      } else {
        escaped.append(c);
      }
    }
    return escaped.toString();
  }

  static String html(String text) {
    return text.replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&#34;")
        .replace("'", "&#39;");
  }

  /** Go's {@code url.PathEscape}. */
  static String urlPath(String text) {
    String escaped = urlQuery(text).replace("+", "%20");
    for (String kept : List.of("$", "&", "+", ":", "=", "@")) {
      escaped = escaped.replace(urlQuery(kept), kept);
    }
    return escaped;
  }

  /** A JSON string without its quotes. */
  static String jsonContent(String text) {
    String quoted = YamlText.json(text);
    return quoted.substring(1, quoted.length() - 1);
  }
}
