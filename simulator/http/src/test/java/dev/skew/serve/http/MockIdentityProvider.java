package dev.skew.serve.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.skew.kernel.text.JsonText;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.RSAPublicKey;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/** An OpenID Connect provider on loopback that signs everyone in at once under one address. */
final class MockIdentityProvider implements AutoCloseable {

  private final HttpServer server;
  private final KeyPair keys;
  private volatile String email = "";

  MockIdentityProvider() throws IOException, GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
    generator.initialize(2048);
    keys = generator.generateKeyPair();
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::handle);
    server.start();
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  void signInAs(String address) {
    email = address;
  }

  private void handle(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath();
    if (path.equals("/authorize")) {
      String query = exchange.getRequestURI().getRawQuery();
      String callback = URLDecoder.decode(parameter(query, "redirect_uri"), UTF_8);
      exchange
          .getResponseHeaders()
          .add("Location", callback + "?code=c&state=" + parameter(query, "state"));
      exchange.sendResponseHeaders(302, -1);
    } else {
      byte[] body = JsonText.of(document(path)).getBytes(UTF_8);
      exchange.getResponseHeaders().add("Content-Type", "application/json");
      exchange.sendResponseHeaders(200, body.length);
      exchange.getResponseBody().write(body);
    }
    exchange.close();
  }

  private static String parameter(String query, String name) {
    return ("&" + query).replaceFirst(".*&" + name + "=([^&]*).*", "$1");
  }

  private Map<String, Object> document(String path) {
    byte[] signed = ((RSAPublicKey) keys.getPublic()).getModulus().toByteArray();
    String modulus = encode(Arrays.copyOfRange(signed, 1, signed.length));
    return switch (path) {
      case "/keys" -> Map.of("keys", List.of(Map.of("kty", "RSA", "n", modulus, "e", "AQAB")));
      case "/token" ->
          Map.of(
              "access_token",
              "a",
              "token_type",
              "Bearer",
              "expires_in",
              3600,
              "id_token",
              idToken());
      default ->
          Map.of(
              "issuer",
              url(),
              "authorization_endpoint",
              url() + "/authorize",
              "token_endpoint",
              url() + "/token",
              "jwks_uri",
              url() + "/keys");
    };
  }

  private String idToken() {
    long expiry = Instant.now().getEpochSecond() + 3600;
    Map<String, Object> claims =
        Map.of(
            "iss",
            url(),
            "aud",
            "skew",
            "sub",
            "1",
            "exp",
            expiry,
            "email",
            email,
            "email_verified",
            true);
    String text =
        encode("{\"alg\":\"RS256\"}".getBytes(UTF_8))
            + "."
            + encode(JsonText.of(claims).getBytes(UTF_8));
    try {
      Signature signature = Signature.getInstance("SHA256withRSA");
      signature.initSign(keys.getPrivate());
      signature.update(text.getBytes(UTF_8));
      return text + "." + encode(signature.sign());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  private static String encode(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
