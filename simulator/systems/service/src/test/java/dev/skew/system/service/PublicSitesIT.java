package dev.skew.system.service;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PublicSitesIT {

  private static final String CURL = "curl -sS https://shop.example.com/products";
  private static final String CONNECT = "openssl s_client -connect shop.example.com:443";

  @Test
  void toolsSeeAnExpiredCertificateUntilCertbotRenewsIt() {
    try (SmallShop shop = new SmallShop()) {
      assertThat(shop.run(CURL)).contains("status 200");
      assertThat(shop.run("certbot certificates")).contains("(VALID: 59 days)");
      assertThat(shop.run("certbot renew")).contains("not due");
      assertThat(shop.attempt("certbot renew --cert-name other")).contains("No certificates");

      shop.run("chaos service certificate --service ingress --expires-in 1s; sleep 2");
      assertThat(shop.attempt(CURL)).contains("(60)", "certificate has expired");
      assertThat(shop.run(CONNECT))
          .contains("CN = shop.example.com", "10 (certificate has expired)");
      assertThat(shop.run("certbot certificates")).contains("EXPIRED");

      assertThat(shop.run("certbot renew")).contains("Renewed shop.example.com");
      assertThat(shop.run(CONNECT + " | openssl x509 -noout -enddate")).contains("Apr  1", "2026");
    }
  }

  @Test
  void toolsTellAStoppedIngressFromAMissingName() {
    try (SmallShop shop = new SmallShop()) {
      shop.run("chaos node crash --kind kill --nodes ingress-0");
      assertThat(shop.run("dig +short shop.example.com")).startsWith("203.0.113.");
      assertThat(shop.attempt(CURL)).contains("(7)");
      assertThat(shop.attempt(CONNECT)).contains("Connection refused");

      shop.service("dns --name shop.example.com");
      assertThat(shop.attempt(CURL)).contains("(6)");
      assertThat(shop.attempt("host shop.example.com")).contains("NXDOMAIN");
      assertThat(shop.attempt("certbot renew --force-renewal")).contains("DNS problem");
    }
  }
}
