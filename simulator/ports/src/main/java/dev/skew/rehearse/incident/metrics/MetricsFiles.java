package dev.skew.rehearse.incident.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.exposition.OpenMetricsException;
import dev.skew.observe.exposition.OpenMetricsReader;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.SampleCollector;
import dev.skew.observe.telemetry.TimeSeriesStore;
import dev.skew.rehearse.incident.sheet.DecodedText;
import dev.skew.rehearse.incident.sheet.MetricsSheet;
import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.zip.GZIPInputStream;

/**
 * Streams files of any {@link MetricsFormat}, gzipped or not, into one set of series. Files may
 * overlap and come in any order.
 */
public final class MetricsFiles {
  /** Bounds the time that the small compressed files of one request can take. */
  public static final long MAX_UPLOAD_CHARS = 256L << 20;

  private static final int MAX_LINE_CHARS = 4 << 20;
  private static final int BUFFER_BYTES = 1 << 16;
  private static final int GZIP_MAGIC = 0x1f;

  /** Decides which series the columns of a CSV file stand for. */
  @FunctionalInterface
  public interface TableReader {
    void read(Content file, SampleCollector target) throws IOException, BadFileException;
  }

  /** Is called for every few kilobytes of text, and throws to stop the reading. */
  @FunctionalInterface
  public interface MemoryCheck {
    /** Receives the estimated heap, and the part of it that grows with the number of samples. */
    void accept(long usedBytes, long chunkBytes);
  }

  private final SampleCollector samples = new SampleCollector();
  private final Set<String> partial = new LinkedHashSet<>();
  private final TableReader tables;
  private final MemoryCheck memory;
  private final Set<Labels> histograms = new TreeSet<>();

  public MetricsFiles(TableReader tables, MemoryCheck memory) {
    this.tables = tables;
    this.memory = memory;
  }

  /**
   * Reads a file, and does not close it.
   *
   * @param maxChars bounds its text after decompression
   * @throws MetricsException if it is invalid
   */
  public void add(String name, InputStream content, long maxChars) throws IOException {
    InputStream plain = new BufferedInputStream(content, BUFFER_BYTES);
    if (Arrays.equals(peek(plain, 1), new byte[] {GZIP_MAGIC})) {
      plain = new BufferedInputStream(new GZIPInputStream(plain, BUFFER_BYTES));
    }
    byte[] head = peek(plain, MetricsSheet.HEAD_BYTES);
    Content file = new Content(name, plain, DecodedText.utf16Of(head).orElse(UTF_8), maxChars);
    try {
      switch (MetricsFormat.of(name, head)) {
        case OPEN_METRICS -> readOpenMetrics(file);
        case JSON -> readJson(file);
        case SAMPLE_LINES -> readLines(file);
        case TABLE -> tables.read(file, samples);
      }
    } catch (BadFileException e) {
      throw new MetricsException(String.valueOf(e.getMessage()));
    } catch (OpenMetricsException e) {
      throw new MetricsException(String.join("\n", e.problems()));
    } catch (CharacterCodingException e) {
      throw new MetricsException(
          name + ": not UTF-8 text; save it as OpenMetrics, JSON or CSV in UTF-8");
    }
    checkMemory(0, 0);
  }

  public SampleCollector samples() {
    return samples;
  }

  /** Why saved responses were partial. */
  public List<String> partial() {
    return List.copyOf(partial);
  }

  /** The series with native histograms, whose samples were skipped. */
  public List<Labels> histograms() {
    return List.copyOf(histograms);
  }

  private static byte[] peek(InputStream content, int length) throws IOException {
    content.mark(length);
    byte[] head = content.readNBytes(length);
    content.reset();
    return head;
  }

  private void readOpenMetrics(Content file) throws IOException, OpenMetricsException {
    TimeSeriesStore part = new TimeSeriesStore(TimeSeriesStore.KEEP_ALL_MILLIS);
    Runnable check = () -> checkMemory(part.estimatedBytes(), part.chunkBytes());
    samples.addAll(OpenMetricsReader.read(file.name, file.text(MAX_LINE_CHARS, check), part));
  }

  private void readJson(Content file) throws IOException {
    JsonSeries json = new JsonSeries(file.name, samples);
    json.read(file.text(Long.MAX_VALUE, () -> checkMemory(json.pendingBytes(), 0)));
    partial.addAll(json.partial());
    histograms.addAll(json.histograms());
  }

  private void readLines(Content file) throws IOException {
    SampleLines lines = new SampleLines(file.name, samples);
    lines.read(file.lines());
    histograms.addAll(lines.histograms());
  }

  private void checkMemory(long moreBytes, long moreChunkBytes) {
    memory.accept(samples.estimatedBytes() + moreBytes, samples.chunkBytes() + moreChunkBytes);
  }

  /** A decompressed file, which can be read once. */
  public final class Content {
    private final String name;
    private final InputStream bytes;
    private final Charset charset;
    private final long maxChars;

    private Content(String name, InputStream bytes, Charset charset, long maxChars) {
      this.name = name;
      this.bytes = bytes;
      this.charset = charset;
      this.maxChars = maxChars;
    }

    public String name() {
      return name;
    }

    public BufferedReader lines() throws IOException {
      return text(MAX_LINE_CHARS, () -> checkMemory(0, 0));
    }

    byte[] allBytes(int maxBytes) throws IOException {
      int limit = (int) Math.min(maxChars, maxBytes);
      byte[] all = bytes.readNBytes(limit + 1);
      if (all.length > limit) {
        throw tooLarge(limit);
      }
      return all;
    }

    /** The text after any byte order mark. */
    private BufferedReader text(long maxLineChars, Runnable check) throws IOException {
      BufferedReader text = new BufferedReader(new LimitedReader(this, maxLineChars, check));
      text.mark(1);
      if (text.read() != 0xfeff) {
        text.reset();
      }
      return text;
    }

    private MetricsException tooLarge(long limit) {
      return new MetricsException(
          name + ": exceeds " + (limit >> 20) + " MiB; export a shorter range");
    }
  }

  /** Decodes a file and enforces the limits. */
  private static final class LimitedReader extends InputStreamReader {
    private final Content file;
    private final long maxLineChars;
    private final Runnable check;
    private long total;
    private long line;

    LimitedReader(Content file, long maxLineChars, Runnable check) {
      super(file.bytes, file.charset.newDecoder());
      this.file = file;
      this.maxLineChars = maxLineChars;
      this.check = check;
    }

    @Override
    public int read(char[] buffer, int offset, int length) throws IOException {
      int count = super.read(buffer, offset, length);
      for (int i = offset; i < offset + count; i++) {
        line = buffer[i] == '\n' || buffer[i] == '\r' ? 0 : line + 1;
      }
      total += count;
      if (line > maxLineChars) {
        throw new MetricsException(
            "%s: a line exceeds %d MiB; check the format, or export fewer series per file"
                .formatted(file.name, maxLineChars >> 20));
      }
      if (total > file.maxChars) {
        throw file.tooLarge(file.maxChars);
      }
      check.run();
      return count;
    }
  }
}
