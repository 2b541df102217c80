package dev.skew.serve.http.routing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import dev.skew.serve.journal.Database;
import dev.skew.serve.journal.JournalSchema;
import dev.skew.serve.journal.JournalSettings;
import dev.skew.serve.people.People;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuthenticatorTest {

  private static final String TOKEN = "a-server-token-of-sufficient-length";

  @Test
  void aStreamOutlivesThePeerSignatureThatOpenedIt(@TempDir Path directory) throws Exception {
    JournalSettings journal = JournalSettings.file(directory);
    JournalSchema.prepare(journal);
    Authenticator authenticator =
        new Authenticator(
            HttpSettings.of(
                ConfigFactory.parseString("http.token = " + TOKEN)
                    .withFallback(ConfigFactory.load().getConfig("skew"))),
            new People(new Database(journal), Runnable::run));
    Identity ann = authenticator.identify(signed(Duration.ZERO)).toCompletableFuture().join();
    HttpRequest old = signed(Duration.ofHours(1));

    assertThat(ann.name()).isEqualTo("ann");
    assertThatThrownBy(() -> authenticator.identify(old)).hasMessageContaining("has expired");
    assertThat(authenticator.confirm(old, ann)).isCompleted();
    assertThat(authenticator.confirm(HttpRequest.GET("/"), ann)).isCompletedExceptionally();
  }

  private static HttpRequest signed(Duration age) throws Exception {
    String text = "ann:" + Instant.now().minus(age).getEpochSecond();
    Mac mac = Mac.getInstance("HmacSHA256");
    mac.init(new SecretKeySpec(TOKEN.getBytes(UTF_8), "HmacSHA256"));
    String signature = HexFormat.of().formatHex(mac.doFinal(text.getBytes(UTF_8)));
    return HttpRequest.GET("/")
        .addHeader(RawHeader.create("X-Skew-Peer-Identity", text + ":" + signature));
  }
}
