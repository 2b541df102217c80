package dev.skew.serve.http.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HttpSettingsTest {

  private static HttpSettings read(String text) {
    return HttpSettings.of(
        ConfigFactory.parseString(text).withFallback(ConfigFactory.load().getConfig("skew")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      http.external-url = "/skew/" | expected a URL such as
      http.external-url = "https://a.example/<b>" | expected a URL such as
      http.external-url = "https://a.example/../x" | expected a URL such as
      http.external-url = "https://a.example" | set a token
      auth-proxy.header = X-User | SKEW_TRUSTED_PROXIES
      auth-proxy.header = "X-User:" | expected a name
      auth-proxy { header = X-User, trusted = proxy } | expected an IP address
      auth-proxy { header = X-User, trusted = "::1" } | set a token
      """)
  void anUnsafeOrInvalidSettingIsRefused(String setting, String remedy) {
    assertThatThrownBy(() -> read(setting).requireTokenUnlessLoopback())
        .hasMessageContaining(remedy);
  }

  @Test
  void aBasePathMustNotStartARoute() {
    List<Endpoint> routes =
        List.of(Endpoint.Access.PUBLIC.get("/api/me", call -> Responses.json(json -> {})));

    ExternalUrl.of("http://localhost/ap").requireDistinctFrom(routes);
    assertThatThrownBy(() -> ExternalUrl.of("http://localhost/api").requireDistinctFrom(routes))
        .hasMessageContaining("own paths");
  }

  @ParameterizedTest
  @CsvSource({"127.0.1.9, true", "127.0.2.1, false", "::1, true", "::2, false"})
  void trustedProxiesAreAddressesOrRanges(String address, boolean isTrusted) throws IOException {
    for (String value : List.of("\"127.0.1.1/24, ::1\"", "[\"127.0.1.0/24\", \"::1\"]")) {
      assertThat(
              read("auth-proxy.trusted = " + value)
                  .proxy()
                  .trusts(InetAddress.getAllByName(address)[0]))
          .isEqualTo(isTrusted);
    }
  }
}
