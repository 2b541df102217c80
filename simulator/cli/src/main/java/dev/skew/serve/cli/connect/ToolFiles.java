package dev.skew.serve.cli.connect;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.skew.runs.file.OutputFile;
import dev.skew.runs.input.BadInputException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The directory with the kubeconfig, manifests and scrape configuration of a connection. The files
 * stay afterward: without its kubeconfig, a client would look for another cluster.
 */
public final class ToolFiles implements AutoCloseable {

  /** Marks the directory as ours, and is locked while it is in use. */
  private static final String MARKER = ".skew-connect";

  private static final Pattern NAMESPACE = Pattern.compile("# Namespace: ([a-z0-9-]+)");

  private static final String KUBECONFIG =
      """
      # Written by skew connect, which replaces it each time. Do not add other clusters.
      apiVersion: v1
      kind: Config
      current-context: %1$s
      clusters:
      - name: %1$s
        cluster:
          server: %2$s
          certificate-authority-data: %3$s
      users:
      - name: %1$s
        user:
          token: "%4$s"
      contexts:
      - name: %1$s
        context:
          cluster: %1$s
          user: %1$s
          namespace: "%5$s"
      """;

  /** The lines of a kubeconfig that name a cluster, a user, a context or a server. */
  private static final Pattern ENTRY = Pattern.compile("[- ]*(name|server): .*");

  private static final Pattern OWN_ENTRY =
      Pattern.compile(".*(name: skew-.*|https://127\\.0\\.0\\.1:\\d+)");

  private final Path directory;
  private final FileChannel lock;

  private ToolFiles(Path directory, FileChannel lock) {
    this.directory = directory;
    this.lock = lock;
  }

  /**
   * Reserves a directory that is new, empty or was used before.
   *
   * @throws BadInputException if it is in use, or has files that must not be replaced
   */
  public static ToolFiles reserve(Path given) {
    Path directory = given.toAbsolutePath().normalize();
    try {
      requireOutsideKubeDirectory(directory);
      Files.createDirectories(directory);
      try (Stream<Path> files = Files.list(directory)) {
        if (!Files.exists(directory.resolve(MARKER)) && files.findAny().isPresent()) {
          throw refusal(directory, "has files that skew connect did not write");
        }
      }
      Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
      requireOwn(directory.resolve("kubeconfig"));
      return new ToolFiles(directory, lock(directory));
    } catch (IOException e) {
      throw refusal(directory, "is not a directory that you can write to");
    }
  }

  /** Some tools merge every file under {@code ~/.kube}. */
  private static void requireOutsideKubeDirectory(Path directory) throws IOException {
    Path existing = directory;
    while (!Files.exists(existing) && existing.getParent() != null) {
      existing = existing.getParent();
    }
    if ((directory + "/" + existing.toRealPath() + "/").contains("/.kube/")) {
      throw refusal(directory, "is where kubectl keeps your own configuration");
    }
    if (directory.toString().contains(":")) {
      throw refusal(directory, "has a colon, which separates files in KUBECONFIG");
    }
  }

  /** kubectl may have reformatted the file, and a cloud's login may have added a real cluster. */
  private static void requireOwn(Path file) throws IOException {
    if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
      return;
    }
    if (Files.isSymbolicLink(file) || !hasOnlyOwnEntries(Files.readString(file, ISO_8859_1))) {
      throw refusal(file, "has entries that skew connect did not write");
    }
  }

  private static boolean hasOnlyOwnEntries(String kubeconfig) {
    List<String> entries = entriesOf(kubeconfig);
    return entries.size() == entriesOf(KUBECONFIG).size()
        && entries.stream().allMatch(OWN_ENTRY.asMatchPredicate());
  }

  private static List<String> entriesOf(String kubeconfig) {
    return kubeconfig.lines().filter(ENTRY.asMatchPredicate()).toList();
  }

  private static FileChannel lock(Path directory) throws IOException {
    FileChannel channel =
        FileChannel.open(
            directory.resolve(MARKER), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    boolean isLocked;
    try {
      isLocked = channel.tryLock() != null;
    } catch (OverlappingFileLockException inThisProcess) {
      isLocked = false;
    }
    if (!isLocked) {
      channel.close();
      throw refusal(directory, "is in use by another skew connect");
    }
    return channel;
  }

  private static BadInputException refusal(Path path, String reason) {
    return new BadInputException(path + " " + reason + "; choose another directory with --dir");
  }

  public Path kubeconfig() {
    return directory.resolve("kubeconfig");
  }

  public Path manifests() {
    return directory.resolve("manifests.yaml");
  }

  public Path scrapeConfig() {
    return directory.resolve("scrape-config.yml");
  }

  /**
   * The variables for a client. If the kubeconfig is deleted, client-go tries a pod's own cluster
   * and then localhost:8080; the two {@code KUBERNETES_} variables send it to a port on which
   * nothing can listen instead.
   */
  public Map<String, String> environment() {
    Map<String, String> variables = new LinkedHashMap<>();
    variables.put("KUBECONFIG", kubeconfig().toString());
    variables.put("KUBERNETES_MASTER", "http://127.0.0.1:0");
    variables.put("KUBERNETES_SERVICE_HOST", "");
    return variables;
  }

  /** Replaces the kubeconfig and the manifests, and returns the name of the context. */
  public String write(
      String drill, String manifests, Forwarder forwarder, LoopbackCertificate certificate)
      throws IOException {
    String context = "skew-" + drill.toLowerCase(Locale.ROOT).replaceAll("[^\\w.-]+", "-");
    Matcher heading = NAMESPACE.matcher(manifests);
    String namespace = heading.lookingAt() ? heading.group(1) : "default";
    String authority = Base64.getEncoder().encodeToString(certificate.pem().getBytes(UTF_8));
    replace(manifests(), manifests);
    replace(
        kubeconfig(),
        KUBECONFIG.formatted(
            context, forwarder.clusterUrl(), authority, forwarder.token(), namespace));
    return context;
  }

  public void writeScrapeConfig(String text) {
    replace(scrapeConfig(), text);
  }

  private static void replace(Path file, String text) {
    OutputFile.replaceAll(Map.of(file, text), OutputFile::secret);
  }

  @Override
  public void close() throws IOException {
    lock.close();
  }
}
