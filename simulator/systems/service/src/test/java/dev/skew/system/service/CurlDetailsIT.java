package dev.skew.system.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** {@code curl -v} and {@code -w} tell how far a transfer got. */
class CurlDetailsIT {
  private static final String PAGE = " https://shop.example.com/products";

  private final SmallShop shop = new SmallShop();

  @AfterEach
  void close() {
    shop.close();
  }

  @Test
  void aHandshakeShowsTheDatesThatOpensslShows() {
    String end =
        shop.run(
                "echo | openssl s_client -connect shop.example.com:443 | openssl x509 -noout -enddate")
            .replace("notAfter=", "*  expire date: ");

    assertThat(shop.run("curl -sv" + PAGE))
        .startsWith("*   Trying 203.0.113.10:443...\n* Connected to shop.example.com")
        .containsSubsequence(
            "*  start date: ", end, "verify ok.\n> GET /products", "< HTTP/1.1 200");
    assertThat(shop.run("curl -sv http://shop.example.com/products")).doesNotContain("certificate");
  }

  @Test
  void anExpiredCertificateEndsTheDialogueBeforeTheRequest() {
    shop.service("certificate --service ingress --expires-in 0s; sleep 0.1");

    assertThat(shop.attempt("curl -sv -w '%{time_appconnect}'" + PAGE))
        .contains("port 443\n* SSL certificate problem: certificate has expired\n", "0.000000")
        .doesNotContain("> GET");
    assertThat(shop.run("curl -skv" + PAGE))
        .contains("verify result: certificate has expired (10), continuing anyway.\n> GET");
  }

  @Test
  void aFailureIsShownEvenWhenSilent() {
    assertThat(shop.attempt("curl -sv http://nowhere/"))
        .isEqualTo("* Could not resolve host: nowhere\n");
    assertThat(shop.attempt("curl -sv http://web-0:81/"))
        .containsSubsequence("*   Trying 10.", ":81...\n", "port 81 failed: Connection refused")
        .doesNotContain("Connected");
    shop.service("dns --name shop.example.com");
    assertThat(shop.attempt("curl -sv" + PAGE))
        .isEqualTo("* Could not resolve host: shop.example.com\n");
  }

  @Test
  void theHandshakeTakesOneMoreRoundTrip() {
    shop.run(
        "echo '%{time_connect} %{time_appconnect} %{time_pretransfer} %{time_total}' > /tmp/format");

    double[] times =
        Stream.of(shop.run("curl -s -w @/tmp/format" + PAGE).strip().split(" "))
            .mapToDouble(Double::parseDouble)
            .toArray();

    assertThat(times).isSorted();
    assertThat(times[0]).isPositive();
    assertThat(times[1]).isCloseTo(2 * times[0], within(2e-6)).isEqualTo(times[2]);
  }

  @Test
  void theVariablesFollowARedirect() {
    String curl =
        "curl -s -o /dev/null -w '%{method} %{scheme} %{remote_port} %{http_version} %{num_redirects} %{redirect_url}' shop.example.com/products";

    assertThat(shop.run(curl)).isEqualTo("GET HTTP 80 1.1 0" + PAGE);
    assertThat(shop.run(curl + " -L")).isEqualTo("GET HTTPS 443 1.1 1 ");
  }

  @Test
  void aSiteWithoutAFrontPageNamesItsEndpoints() {
    assertThat(shop.run("curl -I https://shop.example.com/"))
        .contains("404 Not Found", "no page at /; it serves GET /products, POST /checkout\n");
    assertThat(shop.run("curl -I https://shop.example.com/other")).doesNotContain("hint");
  }
}
