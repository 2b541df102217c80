package dev.skew.history.load;

import dev.skew.kernel.text.Listing;
import dev.skew.observe.telemetry.TimeSeriesStore;
import dev.skew.rehearse.incident.metrics.MetricsFiles;
import dev.skew.runs.input.InputFiles;
import dev.skew.runs.job.MemoryLimit;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;

/** Files with recorded samples, in the formats of {@link MetricsFiles}. */
public record HistoryFiles(List<Input> inputs) implements HistorySource {
  /** One file. */
  public sealed interface Input {
    String name();

    InputStream open() throws IOException;

    /** The size as stored; 0 if it is unknown, as for a pipe. */
    long bytes();

    long maxChars();

    String explain(IOException failure);
  }

  public HistoryFiles {
    inputs = List.copyOf(inputs);
  }

  public static HistoryFiles of(List<Path> files) {
    return new HistoryFiles(files.stream().<Input>map(Local::new).toList());
  }

  /** Uploads by their names, which are only displayed. */
  public static HistoryFiles ofUploads(List<Map.Entry<String, byte[]>> files) {
    long maxChars = MetricsFiles.MAX_UPLOAD_CHARS / files.size();
    return new HistoryFiles(
        files.stream()
            .<Input>map(
                each -> new Upload(each.getKey(), ByteBuffer.wrap(each.getValue()), maxChars))
            .toList());
  }

  String name() {
    return Listing.of(inputs.stream().map(Input::name).toList(), 3);
  }

  /** Reads all samples, and stops as soon as they exceed the limit. */
  public TimeSeriesStore read(MemoryLimit memory) {
    return new FileLoader(this, ZoneOffset.UTC, memory, text -> {}).load();
  }

  private record Local(Path path) implements Input {
    @Override
    public String name() {
      return path.toString();
    }

    @Override
    public InputStream open() throws IOException {
      return Files.newInputStream(path);
    }

    @Override
    public long bytes() {
      return path.toFile().length();
    }

    @Override
    public long maxChars() {
      return Long.MAX_VALUE;
    }

    @Override
    public String explain(IOException failure) {
      return InputFiles.reason(path, failure);
    }
  }

  private record Upload(String name, ByteBuffer content, long maxChars) implements Input {
    @Override
    public InputStream open() {
      return new ByteArrayInputStream(content.array(), content.arrayOffset(), content.limit());
    }

    @Override
    public long bytes() {
      return content.limit();
    }

    @Override
    public String explain(IOException failure) {
      return "cannot be read; upload it again";
    }
  }
}
