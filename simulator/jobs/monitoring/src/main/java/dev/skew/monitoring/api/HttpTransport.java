package dev.skew.monitoring.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.skew.observe.promql.Durations;
import dev.skew.runs.input.HistoryException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.zip.GZIPInputStream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/** Sends one request with a bound on time and size. Redirects never leave the server's origin. */
public final class HttpTransport {
  public static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(1);

  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(3);
  private static final int MAX_REDIRECTS = 5;
  private static final int MAX_GET_CHARACTERS = 4_000;
  private static final int MAX_BODY_BYTES =
      (int) Math.min(64 << 20, Runtime.getRuntime().maxMemory() / 16);

  private final RemoteEndpoint endpoint;
  private final Duration timeout;
  private final HttpClient client;
  private volatile boolean hasAnswered;

  public record Reply(int status, HttpHeaders headers, ByteBuffer body) {
    /** The beginning of the body. */
    public String text() {
      return new String(body.array(), body.arrayOffset(), Math.min(body.limit(), 1 << 16), UTF_8);
    }
  }

  /**
   * Creates a transport.
   *
   * @param caPem the certificates to trust instead of the JVM's
   */
  public HttpTransport(RemoteEndpoint endpoint, Duration timeout, @Nullable String caPem) {
    this.endpoint = endpoint;
    this.timeout = timeout;
    HttpClient.Builder builder =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(Duration.ofSeconds(10));
    this.client = (caPem == null ? builder : builder.sslContext(trusting(caPem))).build();
  }

  private SSLContext trusting(String pem) {
    try {
      KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
      store.load(null, null);
      for (Certificate each :
          CertificateFactory.getInstance("X.509")
              .generateCertificates(new ByteArrayInputStream(pem.getBytes(UTF_8)))) {
        store.setCertificateEntry("ca" + store.size(), each);
      }
      if (store.size() == 0) {
        throw new GeneralSecurityException("no certificates");
      }
      TrustManagerFactory trust =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trust.init(store);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, trust.getTrustManagers(), null);
      return context;
    } catch (GeneralSecurityException | IOException e) {
      throw new HistoryException(
          endpoint.option("ca-file")
              + ": no valid certificate; expected PEM text with -----BEGIN CERTIFICATE-----");
    }
  }

  RemoteEndpoint endpoint() {
    return endpoint;
  }

  Reply send(String path, String parameters) throws IOException {
    boolean isPost = parameters.length() > MAX_GET_CHARACTERS;
    URI uri = endpoint.uri(path, isPost ? "" : parameters);
    return send(uri, "application/json", isPost ? parameters : "");
  }

  /** Gets JSON from a path outside the query API. */
  Reply get(String path) throws IOException {
    return send(endpoint.resolve(path), "application/json", "");
  }

  /** Gets the URL itself, as a scrape does. */
  Reply page() throws IOException {
    return send(endpoint.page(), "text/plain;version=0.0.4,*/*;q=0.1", "");
  }

  private Reply send(URI first, String accepted, String form) throws IOException {
    URI uri = first;
    for (int i = 0; i <= MAX_REDIRECTS; i++) {
      HttpRequest.Builder request =
          HttpRequest.newBuilder(uri)
              .header("Accept", accepted)
              .header("Accept-Encoding", "gzip")
              .header("User-Agent", "skew");
      if (!form.isEmpty()) {
        request
            .header("Content-Type", "application/x-www-form-urlencoded")
            .POST(HttpRequest.BodyPublishers.ofString(form));
      }
      endpoint.headers().forEach(request::setHeader);
      Reply reply = exchange(request.build());
      Optional<String> location = reply.headers().firstValue("Location");
      if (reply.status() / 100 != 3 || location.isEmpty()) {
        return reply;
      }
      uri = redirect(uri, location.get());
    }
    throw new HistoryException(
        endpoint + ": too many redirects; check the URL and the credentials");
  }

  private URI redirect(URI from, String location) {
    URI target;
    try {
      target = from.resolve(location);
    } catch (IllegalArgumentException e) {
      throw new HistoryException(endpoint + ": redirects to an invalid URL; check the proxy");
    }
    if (!endpoint.isSameOrigin(target)) {
      throw new HistoryException(
          "%s: redirects to another origin, %s; if that is a login page, supply credentials, and otherwise use it as %s"
              .formatted(
                  endpoint,
                  endpoint.sanitize(location.replaceFirst("[?#;].*", "")),
                  endpoint.urlOption()));
    }
    return target;
  }

  /** The timeout of {@link HttpRequest} would not cover the body. */
  private Reply exchange(HttpRequest request) throws IOException {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    CompletableFuture<HttpResponse<Void>> overflow = new CompletableFuture<>();
    Consumer<byte[]> collect =
        bytes -> {
          if (body.size() + bytes.length > MAX_BODY_BYTES) {
            overflow.completeExceptionally(tooLarge());
          } else {
            body.writeBytes(bytes);
          }
        };
    CompletableFuture<HttpResponse<Void>> pending =
        client.sendAsync(
            request,
            HttpResponse.BodyHandlers.ofByteArrayConsumer(part -> part.ifPresent(collect)));
    try {
      HttpResponse<Void> response =
          overflow
              .applyToEither(pending, each -> each)
              .get(timeout.toMillis(), TimeUnit.MILLISECONDS);
      hasAnswered = true;
      return new Reply(
          response.statusCode(),
          response.headers(),
          ByteBuffer.wrap(decompress(response.headers(), body.toByteArray())));
    } catch (TimeoutException e) {
      refusePlainServer(request.uri());
      throw new QueryLimitException(
          "%s: no complete response within %s; check the server or raise %s"
              .formatted(
                  endpoint, Durations.format(timeout.toMillis()), endpoint.option("timeout")),
          QueryLimitException.Limit.TIME);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof QueryLimitException limit) {
        throw limit;
      }
      if (!(e.getCause() instanceof ConnectException)) {
        refusePlainServer(request.uri());
      }
      throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new HistoryException(endpoint + ": interrupted");
    } finally {
      pending.cancel(true);
    }
  }

  /**
   * A server without TLS answers a handshake with text, a reset or silence, so the failure itself
   * does not show the cause.
   */
  private void refusePlainServer(URI failed) {
    if (!hasAnswered && failed.getScheme().equals("https") && answersPlainHttp(failed)) {
      throw new HistoryException(
          "%s: the server uses plain HTTP, not HTTPS; replace https:// with http:// in %s"
              .formatted(endpoint, endpoint.urlOption()));
    }
  }

  /**
   * Asks the same port, without the credentials, path or parameters of the URL. A server with TLS
   * may also answer, but with status 400 or a redirect.
   */
  private boolean answersPlainHttp(URI secure) {
    int port = secure.getPort() < 0 ? 443 : secure.getPort();
    HttpRequest probe =
        HttpRequest.newBuilder(URI.create("http://" + secure.getHost() + ":" + port + "/-/ready"))
            .method("HEAD", HttpRequest.BodyPublishers.noBody())
            .timeout(PROBE_TIMEOUT)
            .build();
    try {
      int status = client.send(probe, HttpResponse.BodyHandlers.discarding()).statusCode();
      return status / 100 == 2 || (status / 100 == 4 && status != 400);
    } catch (IOException e) {
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private byte[] decompress(HttpHeaders headers, byte[] body) throws IOException {
    if (!headers.firstValue("Content-Encoding").orElse("").equalsIgnoreCase("gzip")) {
      return body;
    }
    try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(body))) {
      byte[] plain = in.readNBytes(MAX_BODY_BYTES);
      if (in.read() >= 0) {
        throw tooLarge();
      }
      return plain;
    }
  }

  private QueryLimitException tooLarge() {
    return new QueryLimitException(
        endpoint + ": response exceeds " + (MAX_BODY_BYTES >> 20) + " MiB",
        QueryLimitException.Limit.SIZE);
  }
}
