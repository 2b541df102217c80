package dev.skew.serve.http.content;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.serve.http.content.ManualSite.State;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ManualSiteTest {

  private static final byte[] PACKAGED = {1};

  @TempDir private Path build = Path.of("");

  @Test
  void aSiteThatIsBuiltLaterIsFoundWithoutARestart() throws IOException {
    ManualSite site = new ManualSite(Optional.of(build), file -> Optional.empty());
    assertThat(site.state()).isEqualTo(State.BUILDING);

    finishBuild();

    assertThat(site.state()).isEqualTo(State.PRESENT);
    assertThat(site.read("index.html")).contains(new byte[] {2});
    assertThat(site.read("none.html")).isEmpty();
  }

  @Test
  void thePackagedSiteServesUntilThen() throws IOException {
    ManualSite site = new ManualSite(Optional.of(build), file -> Optional.of(PACKAGED));
    assertThat(site.read("index.html")).contains(PACKAGED);

    finishBuild();

    assertThat(site.read("index.html")).contains(new byte[] {2});
    assertThat(site.read("removed.html")).isEmpty();
  }

  @Test
  void filesOutsideTheSiteAreNotRead() throws IOException {
    finishBuild();
    Path other = Files.writeString(build.resolve("other.txt"), "");
    ManualSite site = new ManualSite(Optional.of(build), file -> Optional.empty());

    assertThat(site.read(other.toString())).isEmpty();
    assertThat(site.read("../other.txt")).isEmpty();
  }

  @Test
  void aMissingSiteIsNotAlwaysBeingBuilt() throws IOException {
    Files.createFile(build.resolve("failed"));

    assertThat(new ManualSite(Optional.of(build), file -> Optional.empty()).state())
        .isEqualTo(State.FAILED);
    assertThat(new ManualSite(Optional.empty(), file -> Optional.empty()).state())
        .isEqualTo(State.ABSENT);
  }

  private void finishBuild() throws IOException {
    Files.write(Files.createDirectory(build.resolve("site")).resolve("index.html"), new byte[] {2});
  }
}
