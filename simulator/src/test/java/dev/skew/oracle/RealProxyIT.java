package dev.skew.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the recorded facts against the real programs. {@code -Dupdate=true} records them. */
@Tag("soak") // ProxyConformanceTest compares Skew with the recorded facts by default
class RealProxyIT {

  private static final String PASSWORD = "conformance";

  @Test
  void theRealProgramsGiveTheRecordedFacts(@TempDir Path directory) throws Exception {
    RealTools.require("haproxy", "prometheus-blackbox-exporter");
    Path valid = certificate(directory.resolve("valid"), 30);
    Path expired = certificate(directory.resolve("expired"), 1);

    StringBuilder text = new StringBuilder();
    Map<String, String> healthy = Map.of();
    for (ProxySituation situation : ProxySituation.values()) {
      Map<String, String> facts =
          facts(
              situation,
              situation == ProxySituation.EXPIRED_CERTIFICATE ? expired : valid,
              directory);
      text.append('\n').append(situation.heading()).append('\n');
      ProxySituation.changes(healthy, facts).forEach(line -> text.append(line).append('\n'));
      healthy = healthy.isEmpty() ? facts : healthy;
    }
    if (Boolean.getBoolean("update")) {
      Files.writeString(ProxySituation.RECORDED, heading() + text);
    }

    assertThat(Files.readAllLines(ProxySituation.RECORDED))
        .filteredOn(line -> !line.startsWith("#"))
        .containsExactlyElementsOf(text.toString().lines().toList());
  }

  private static String heading() throws IOException, InterruptedException {
    return "# Recorded from HAProxy %s and blackbox_exporter %s by RealProxyIT.\n"
        .formatted(
            ProgramVersion.printedBy("haproxy -v", Map.of()),
            ProgramVersion.printedBy("prometheus-blackbox-exporter --version", Map.of()));
  }

  private static Map<String, String> facts(
      ProxySituation situation, Path certificate, Path directory) throws IOException {
    try (RealProxy proxy = new RealProxy()) {
      proxy.start(certificate, situation.isChecked, directory);
      String probe = "";
      for (int i = 0; i < 6; i++) {
        if (i == 2) {
          inject(situation, proxy);
        }
        probe = proxy.probe();
      }
      proxy.awaitIdle();
      return ProxySituation.facts(probe + proxy.metrics());
    }
  }

  private static void inject(ProxySituation situation, RealProxy proxy) throws IOException {
    RealProxy.Backend first = proxy.backends.get(0);
    switch (situation) {
      case HEALTHY, EXPIRED_CERTIFICATE -> {}
      case ERRORS -> proxy.backends.forEach(each -> each.status = 500);
      case TIMEOUTS -> proxy.backends.forEach(each -> each.status = RealProxy.Backend.SILENT);
      case ONE_REFUSES -> first.stop();
      case ALL_REFUSE -> proxy.backends.forEach(RealProxy.Backend::stop);
      case ONE_DOWN -> {
        first.stop();
        proxy.awaitActiveServers(1);
      }
      case ALL_DOWN -> {
        proxy.backends.forEach(RealProxy.Backend::stop);
        proxy.awaitActiveServers(0);
      }
      case RECOVERED -> {
        first.healthStatus = 503;
        proxy.awaitActiveServers(1);
        first.healthStatus = 200;
        proxy.awaitActiveServers(2);
      }
    }
  }

  /** Writes a certificate that became valid a week ago, with its key. */
  private static Path certificate(Path file, int days)
      throws IOException, InterruptedException, GeneralSecurityException {
    Path store = Path.of(file + ".p12");
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-keystore",
                store.toString()));
    String options =
        "-genkeypair -alias web -keyalg EC -dname CN=web -ext san=ip:127.0.0.1 -startdate -7d -validity %d -storepass %s";
    command.addAll(List.of(options.formatted(days, PASSWORD).split(" ", -1)));
    assertThat(new ProcessBuilder(command).start().waitFor()).isZero();

    KeyStore keys = KeyStore.getInstance(store.toFile(), PASSWORD.toCharArray());
    return Files.writeString(
        file,
        pem("CERTIFICATE", keys.getCertificate("web").getEncoded())
            + pem("PRIVATE KEY", keys.getKey("web", PASSWORD.toCharArray()).getEncoded()));
  }

  private static String pem(String type, byte[] bytes) {
    return "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n"
        .formatted(type, Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(bytes));
  }
}
