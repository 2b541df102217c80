package dev.skew.serve.http.content;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;

/**
 * The files of the manual's site. An archive has them in its jar. In a checkout, the launcher
 * builds them while the server runs.
 *
 * @param build the launcher's directory, which gets either {@code site} or {@code failed}
 * @param packaged reads a file of the site in the jar
 */
record ManualSite(Optional<Path> build, Function<String, Optional<byte[]>> packaged) {

  private static final String INDEX = "index.html";

  enum State {
    PRESENT,
    BUILDING,
    FAILED,
    ABSENT
  }

  static ManualSite ofThisProgram() {
    return new ManualSite(
        Optional.ofNullable(System.getProperty("skew.manual")).map(Path::of),
        file -> WebUi.resource("manual/" + file));
  }

  State state() {
    if (read(INDEX).isPresent()) {
      return State.PRESENT;
    }
    return build
        .map(each -> Files.exists(each.resolve("failed")) ? State.FAILED : State.BUILDING)
        .orElse(State.ABSENT);
  }

  /** Empty if the site has no such file. */
  Optional<byte[]> read(String file) {
    Optional<Path> site =
        build.map(each -> each.resolve("site")).filter(each -> Files.exists(each.resolve(INDEX)));
    return site.isPresent() ? read(site.get(), file) : packaged.apply(file);
  }

  private static Optional<byte[]> read(Path site, String file) {
    Path path = site.resolve(file).normalize();
    try {
      return path.startsWith(site.normalize())
          ? Optional.of(Files.readAllBytes(path))
          : Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
