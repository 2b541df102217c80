package dev.skew.monitoring.prometheus;

import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.schema.Validation;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What Prometheus requires of the settings of its HTTP clients. */
record ClientRules(Refusals refusals) {
  private static final Pattern RESERVED_HEADER =
      Pattern.compile(
          "(?i)authorization|host|content-(encoding|length|type)|user-agent|connection|keep-alive"
              + "|proxy-(authenticate|authorization)|www-authenticate|accept-encoding"
              + "|x-prometheus-remote-(write|read)-version|x-amz-(date|security-token|content-sha256)");

  /** Go refuses a colon before the first slash unless it ends a scheme, and a space in a host. */
  private static final Pattern MALFORMED_URL =
      Pattern.compile("([^a-zA-Z/:][^/:]*)?:.*|\\w+://[^/ ]* .*");

  void check(Validation found) {
    Stream.of("job", "alertmanager", "remote_write", "remote_read", "tracing")
        .flatMap(section -> found.valuesOf(section).stream())
        .forEach(this::checkClient);
    // Unlike other required values, this one may be an empty text.
    for (String section : List.of("remote_write", "remote_read")) {
      found.valuesOf(section).stream()
          .filter(each -> !each.has("url") && !each.hasTemplatedKeys())
          .forEach(
              each ->
                  refusals.add(
                      each.origin(), "an entry of " + section + " without url", "add url"));
    }
    found.valuesOf("tls").forEach(this::checkCertificate);
    for (ConfigFile authorization : found.valuesOf("authorization")) {
      if (authorization.text("type").strip().equalsIgnoreCase("basic")) {
        refusals.add(
            authorization.originAt("type"), "authorization of the type Basic", "use basic_auth");
      }
    }
  }

  private void checkClient(ConfigFile client) {
    client.entries("headers").forEach(this::checkHeader);
    client.entries("http_headers").forEach(this::checkHeader);
    for (String key : List.of("url", "proxy_url")) {
      if (Placeholders.isLiteral(client.text(key))
          && MALFORMED_URL.matcher(client.text(key)).matches()) {
        refusals.add(client.originAt(key), "this " + key, "write a URL such as http://HOST:PORT");
      }
    }
    if (client.isTrue("proxy_from_environment")
        && Placeholders.isLiteral(client.text("proxy_url"))) {
      refusals.add(
          client.originAt("proxy_url"),
          "proxy_url together with proxy_from_environment",
          "keep only one of them");
    }
    if (Placeholders.isLiteral(client.text("no_proxy")) && !client.has("proxy_url")) {
      refusals.add(
          client.originAt("no_proxy"), "no_proxy without proxy_url", "remove it, or add proxy_url");
    }
  }

  private void checkHeader(String name, ConfigFile value) {
    if (RESERVED_HEADER.matcher(name).matches()) {
      refusals.add(
          value.origin(),
          "the header " + name + ", which it sets itself",
          "remove it; credentials belong in authorization or basic_auth");
    }
  }

  private void checkCertificate(ConfigFile tls) {
    if (hasSecret(tls, "cert") != hasSecret(tls, "key") && !tls.hasTemplatedKeys()) {
      refusals.add(
          tls.origin(),
          "a client certificate or key without the other",
          "set both cert_file and key_file");
    }
  }

  private static boolean hasSecret(ConfigFile tls, String name) {
    return Stream.of(name, name + "_file", name + "_ref").anyMatch(key -> !tls.text(key).isEmpty());
  }
}
