package dev.skew.monitoring.operator;

import dev.skew.monitoring.repository.ConfigFile;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the credentials, TLS and proxy settings of an endpoint that the operator rejects ({@code
 * v1/http_config.go}, {@code v1/tls_types.go}).
 */
final class ClientSettings {
  private final List<Conflict> conflicts = new ArrayList<>();

  /** A setting that does not fit the others. */
  record Conflict(ConfigFile place, String reason, String fix) {}

  private ClientSettings() {}

  static List<Conflict> check(ConfigFile endpoint) {
    ClientSettings settings = new ClientSettings();
    if (isPlainMap(endpoint)) {
      settings.checkCredentials(endpoint);
      endpoint
          .part("authorization")
          .filter(ClientSettings::isPlainMap)
          .ifPresent(settings::checkAuthorization);
      endpoint.part("oauth2").filter(ClientSettings::isPlainMap).ifPresent(settings::checkOauth);
      endpoint.part("tlsConfig").filter(ClientSettings::isPlainMap).ifPresent(settings::checkTls);
      settings.checkProxy(endpoint);
    }
    return settings.conflicts;
  }

  /** A template with conditions shows keys that never meet. */
  private static boolean isPlainMap(ConfigFile value) {
    return !value.entries().isEmpty() && !value.hasTemplatedKeys() && !value.hasOptionalBlocks();
  }

  /** Exported manifests have empty values such as {@code cert: {}} and {@code key: ""}. */
  private static boolean isSet(ConfigFile map, String key) {
    return map.part(key).stream()
        .flatMap(ConfigFile::descendants)
        .anyMatch(each -> !each.text().isEmpty());
  }

  private void checkCredentials(ConfigFile endpoint) {
    List<String> methods =
        Stream.of("authorization", "basicAuth", "bearerTokenSecret", "oauth2")
            .filter(key -> isSet(endpoint, key))
            .toList();
    if (methods.size() > 1) {
      add(
          endpoint.section(methods.get(1)),
          "it has both " + methods.get(0) + " and " + methods.get(1),
          "keep only one of them");
    }
  }

  private void checkAuthorization(ConfigFile authorization) {
    if (authorization.text("type").strip().equalsIgnoreCase("basic")) {
      add(authorization, "its authorization has the type Basic", "use basicAuth");
    } else if (!authorization.has("credentials")) {
      add(authorization, "its authorization has no credentials", "add credentials");
    }
  }

  private void checkOauth(ConfigFile oauth) {
    Stream.of("clientId", "clientSecret", "tokenUrl")
        .filter(key -> !isSet(oauth, key))
        .forEach(key -> add(oauth, "its oauth2 has no " + key, "add " + key));
  }

  private void checkTls(ConfigFile tls) {
    exclude(tls, "ca", "caFile");
    exclude(tls, "cert", "certFile");
    exclude(tls, "keySecret", "keyFile");
    exclude(tls.section("ca"), "secret", "configMap");
    exclude(tls.section("cert"), "secret", "configMap");
    boolean hasCertificate = isSet(tls, "cert") || isSet(tls, "certFile");
    boolean hasKey = isSet(tls, "keySecret") || isSet(tls, "keyFile");
    if (hasCertificate && !hasKey) {
      add(
          tls,
          "it has a client certificate without a key",
          "add keySecret, or move the certificate of an authority to ca");
    } else if (hasKey && !hasCertificate) {
      add(tls, "it has a client key without a certificate", "add cert");
    }
    String newest = tls.text("maxVersion");
    String oldest = tls.text("minVersion");
    if (newest.startsWith("TLS") && oldest.startsWith("TLS") && newest.compareTo(oldest) < 0) {
      add(tls, "its maxVersion is below its minVersion", "raise maxVersion");
    }
  }

  private void checkProxy(ConfigFile endpoint) {
    if (endpoint.isTrue("proxyFromEnvironment")) {
      exclude(endpoint, "proxyFromEnvironment", "proxyUrl");
      exclude(endpoint, "proxyFromEnvironment", "noProxy");
    } else if (!isSet(endpoint, "proxyUrl")) {
      Stream.of("noProxy", "proxyConnectHeader")
          .filter(key -> isSet(endpoint, key))
          .forEach(
              key ->
                  add(
                      endpoint.section(key),
                      "it has " + key + " without a proxy",
                      "add proxyUrl, or remove " + key));
    }
  }

  private void exclude(ConfigFile map, String one, String other) {
    if (isSet(map, one) && isSet(map, other)) {
      add(map.section(other), "it has both " + one + " and " + other, "keep only one of them");
    }
  }

  private void add(ConfigFile place, String reason, String fix) {
    conflicts.add(new Conflict(place, reason, fix));
  }
}
