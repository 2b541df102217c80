package dev.skew.serve.http;

import dev.skew.testkit.ConcurrentCallers;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConcurrentRequestsIT {

  @Test
  void appliesEveryConcurrentChangeOnce(@TempDir Path directory) {
    try (RunningServer server = new RunningServer(directory, "")) {
      new ConcurrentCallers(List.of(server.uri("/"))).assertEveryChangeIsAppliedOnce();
    }
  }
}
