package dev.skew.serve.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CacheDirectoryTest {
  @Test
  void theMostSpecificVariableNamesTheDirectory() {
    assertThat(Main.cacheDirectory(Map.of("HOME", "h", "XDG_CACHE_HOME", "")))
        .contains(Path.of("h/.cache/skew/runs"));
    assertThat(Main.cacheDirectory(Map.of("HOME", "h", "XDG_CACHE_HOME", "x")))
        .contains(Path.of("x/skew/runs"));
    assertThat(Main.cacheDirectory(Map.of("XDG_CACHE_HOME", "x", "SKEW_CACHE", "s")))
        .contains(Path.of("s/runs"));
    assertThat(Main.cacheDirectory(Map.of("HOME", "h", "SKEW_CACHE", "off"))).isEmpty();
    assertThat(Main.cacheDirectory(Map.of())).isEmpty();
  }
}
