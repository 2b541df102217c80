package dev.skew.serve.cli.connect;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.skew.runs.input.BadInputException;
import dev.skew.serve.sandbox.AccessTokens;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/**
 * A new self-signed certificate for 127.0.0.1. Its key exists only in this process, so a client
 * that pins it refuses any later listener on the same port.
 */
public record LoopbackCertificate(SSLContext context, String pem) {

  private static final String OPTIONS =
      "-genkeypair -alias skew -keyalg EC -dname CN=skew-connect -ext san=ip:127.0.0.1"
          + " -startdate -1d -validity 366 -storetype PKCS12 -storepass:env SKEW_STORE -keystore";

  /** Runs the keytool of this Java runtime, because Java has no API to issue a certificate. */
  public static LoopbackCertificate create() throws IOException {
    Path keytool = Path.of(System.getProperty("java.home"), "bin", "keytool");
    if (!Files.isExecutable(keytool)) {
      throw new BadInputException(keytool + " is missing; set JAVA_HOME to a complete runtime");
    }
    Path directory = Files.createTempDirectory("skew-key");
    Path file = directory.resolve("key.p12");
    String password = AccessTokens.generate();
    List<String> command = new ArrayList<>(List.of(keytool.toString()));
    command.addAll(List.of(OPTIONS.split(" ", -1)));
    command.add(file.toString());
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().put("SKEW_STORE", password);
    try {
      Process process = builder.start();
      String output = new String(process.getInputStream().readAllBytes(), UTF_8);
      if (process.onExit().join().exitValue() != 0) {
        throw new IOException("keytool failed: " + output.strip());
      }
      return read(file, password.toCharArray());
    } catch (GeneralSecurityException e) {
      throw new IOException("cannot read the key that keytool wrote: " + e.getMessage(), e);
    } finally {
      Files.deleteIfExists(file);
      Files.delete(directory);
    }
  }

  private static LoopbackCertificate read(Path file, char[] password)
      throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance(file.toFile(), password);
    KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(store, password);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), null, null);
    String encoded =
        Base64.getMimeEncoder(64, new byte[] {'\n'})
            .encodeToString(store.getCertificate("skew").getEncoded());
    return new LoopbackCertificate(
        context, "-----BEGIN CERTIFICATE-----\n" + encoded + "\n-----END CERTIFICATE-----\n");
  }
}
