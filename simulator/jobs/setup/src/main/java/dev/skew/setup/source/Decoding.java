package dev.skew.setup.source;

import java.io.BufferedReader;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.zip.GZIPInputStream;

/** Turns the bytes of an input file into text. */
final class Decoding {

  private static final long MAX_BYTES = 1L << 30;

  private static final byte[] GZIP = {0x1F, (byte) 0x8B};
  private static final byte[] UTF_16_BIG_ENDIAN = {(byte) 0xFE, (byte) 0xFF};
  private static final byte[] UTF_16_LITTLE_ENDIAN = {(byte) 0xFF, (byte) 0xFE};

  private Decoding() {}

  /** Accepts UTF-8, gzip, and the UTF-16 in which PowerShell saves the output of a command. */
  static BufferedReader reader(InputStream bytes) throws IOException {
    PushbackInputStream in = new PushbackInputStream(bytes, 2);
    byte[] start = in.readNBytes(2);
    in.unread(start);
    boolean isUtf16 =
        Arrays.equals(start, UTF_16_BIG_ENDIAN) || Arrays.equals(start, UTF_16_LITTLE_ENDIAN);
    Charset charset = isUtf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
    InputStream plain = Arrays.equals(start, GZIP) ? new GZIPInputStream(in) : in;
    return new BufferedReader(new InputStreamReader(new Limited(plain), charset.newDecoder()));
  }

  /** Returns the first characters, and leaves them to be read again. */
  static String peek(BufferedReader reader, int limit) throws IOException {
    reader.mark(limit + 1);
    String start = read(reader, limit);
    reader.reset();
    return start;
  }

  static String read(BufferedReader reader, int limit) throws IOException {
    StringBuilder text = new StringBuilder();
    char[] buffer = new char[1 << 13];
    int count = 0;
    while (count >= 0 && text.length() < limit) {
      count = reader.read(buffer, 0, Math.min(buffer.length, limit - text.length()));
      text.append(buffer, 0, Math.max(0, count));
    }
    return text.toString();
  }

  static void requireWithinLimit(long bytes) throws IOException {
    if (bytes > MAX_BYTES) {
      throw new IOException("larger than 1 GiB; export a shorter time");
    }
  }

  /** Ends a stream that is too long, such as a compressed file or a pipe. */
  private static final class Limited extends FilterInputStream {

    private long total;

    Limited(InputStream in) {
      super(in);
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
      int count = super.read(buffer, offset, length);
      total += count;
      requireWithinLimit(total);
      return count;
    }

    /** The stream of a pipe fails when it is asked. */
    @Override
    public int available() {
      return 0;
    }
  }
}
