package dev.skew.runs.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;

import java.io.BufferedWriter;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * New contents for a file. They go to a temporary file beside it, which {@link #commit} renames, so
 * a reader sees either the old file or the whole new one. Closing without a commit discards them.
 *
 * <p>A file that cannot be renamed over, such as one that is mounted into a container, is
 * overwritten from the complete temporary file instead.
 *
 * <p>Every failure is an {@link OutputException}. It is unchecked, so a {@code PrintWriter} cannot
 * swallow it.
 */
public final class OutputFile implements AutoCloseable {

  /** The names of temporary files. One remains only if the process is killed. */
  public static final String TEMPORARY_NAME = "\\.skew-[0-9a-f-]{36}\\.partial";

  /** The limit of Linux. */
  private static final int MAX_LINKS = 40;

  /** The path in messages, as the user gave it. */
  private final Path name;

  private final Path target;

  /** The target itself if that is a stream, which cannot be replaced. */
  private final Path staged;

  /** The attributes of the old file, if the new one inherits them. */
  private final @Nullable PosixFileAttributes inherited;

  private @Nullable ReportingStream stream;
  private @Nullable Writer writer;
  private boolean isCommitted;

  /** Code that writes text. */
  @FunctionalInterface
  public interface Contents {
    void writeTo(Writer out) throws IOException;
  }

  private OutputFile(Path name, Path target, Path staged, @Nullable PosixFileAttributes inherited) {
    this.name = name;
    this.target = target;
    this.staged = staged;
    this.inherited = inherited;
  }

  /**
   * A file that the user has named. Symbolic links are followed, and an old file passes on its
   * permissions. A pipe, a device or a file descriptor, such as {@code /dev/stdout}, is written
   * directly.
   */
  public static OutputFile named(Path file) {
    return named(file, "");
  }

  /**
   * A file that the user has named, with a {@link #path} that ends in an extension, for code that
   * selects a format by it.
   */
  public static OutputFile named(Path file, String extension) {
    try {
      requireNoDirectory(file);
      Path target = followLinks(file);
      if (Files.exists(target) && !Files.isWritable(target)) {
        throw new AccessDeniedException(file.toString());
      }
      if (isDescriptor(target) || (Files.exists(target) && !Files.isRegularFile(target))) {
        return new OutputFile(file, file, file, null);
      }
      if (Files.exists(target) && !Files.isWritable(target.resolveSibling(""))) {
        return stagedElsewhere(file, extension);
      }
      PosixFileAttributes old = attributesOf(target);
      return new OutputFile(file, target, createBeside(target, extension, old != null), old);
    } catch (IOException e) {
      throw new OutputException(file, e);
    }
  }

  /**
   * Stages the output in the temporary directory, for an existing file whose directory allows no
   * new one.
   */
  static OutputFile stagedElsewhere(Path file, String extension) throws IOException {
    Path elsewhere = Path.of(System.getProperty("java.io.tmpdir")).resolve(file.getFileName());
    return new OutputFile(file, followLinks(file), createBeside(elsewhere, extension, true), null);
  }

  /** A file whose name Skew has chosen. It replaces a symbolic link, which could lead anywhere. */
  public static OutputFile generated(Path file) {
    try {
      requireNoDirectory(file);
      PosixFileAttributes old = attributesOf(file);
      return new OutputFile(file, file, createBeside(file, "", old != null), old);
    } catch (IOException e) {
      throw new OutputException(file, e);
    }
  }

  /**
   * An entry of a cache, which itself evicts any temporary file that an interrupt leaves. The JVM
   * would keep the name of each in memory until it exits.
   */
  public static OutputFile cached(Path file) {
    try {
      return new OutputFile(file, file, Files.createFile(temporaryName(file, "")), null);
    } catch (IOException e) {
      throw new OutputException(file, e);
    }
  }

  /** A {@linkplain #generated generated} file that only its owner can read. */
  public static OutputFile secret(Path file) {
    try {
      return new OutputFile(file, file, createBeside(file, "", /* isPrivate= */ true), null);
    } catch (IOException e) {
      throw new OutputException(file, e);
    }
  }

  /** Rejects a bad path before a long run, and leaves the file as it is. */
  public static void requireWritable(Path file) {
    named(file).close();
  }

  public static void createDirectoryOf(Path file) {
    Path directory = file.toAbsolutePath().resolveSibling("");
    try {
      if (!Files.isDirectory(directory)) {
        Files.createDirectories(directory);
      }
    } catch (IOException e) {
      throw new OutputException(file, e);
    }
  }

  /** Replaces a {@linkplain #named named} file. */
  public static void replace(Path file, String text) {
    replace(file, out -> out.write(text));
  }

  public static void replace(Path file, Contents contents) {
    try (OutputFile output = named(file)) {
      contents.writeTo(output.writer());
      output.commit();
    } catch (IOException e) {
      throw new OutputException(file, e);
    }
  }

  /** Replaces files that belong together, and none of them unless all texts could be written. */
  public static void replaceAll(Map<Path, String> texts, Function<Path, OutputFile> open) {
    List<OutputFile> outputs = new ArrayList<>();
    try {
      texts.forEach(
          (file, text) -> {
            OutputFile output = open.apply(file);
            outputs.add(output);
            output.write(text.getBytes(UTF_8));
          });
      outputs.forEach(OutputFile::commit);
    } finally {
      outputs.forEach(OutputFile::close);
    }
  }

  /** Where another process can write the contents. */
  public Path path() {
    return staged;
  }

  public void write(byte[] bytes) {
    attempt(() -> Files.write(staged, bytes, APPEND));
  }

  /** Writes UTF-8 until this file is closed. After the commit, it appends to the new file. */
  public Writer writer() {
    if (writer == null) {
      try {
        stream = new ReportingStream(Files.newOutputStream(staged, APPEND));
        writer = new BufferedWriter(new OutputStreamWriter(stream, UTF_8));
      } catch (IOException e) {
        throw new OutputException(name, e);
      }
    }
    return writer;
  }

  /** Replaces the old file with what has been written. */
  public void commit() {
    if (isCommitted) {
      throw new IllegalStateException(name + " is already committed");
    }
    if (writer != null) {
      attempt(writer::flush);
    }
    if (!isStream()) {
      attempt(this::moveIntoPlace);
    }
    isCommitted = true;
  }

  @Override
  public void close() {
    try {
      if (writer != null) {
        attempt(writer::close);
      }
    } finally {
      if (!isCommitted && !isStream()) {
        attempt(() -> Files.deleteIfExists(staged));
      }
    }
  }

  private boolean isStream() {
    return staged.equals(target);
  }

  private void moveIntoPlace() throws IOException {
    if (!staged.resolveSibling(target.getFileName()).equals(target)) {
      overwrite();
      return;
    }
    // Without this, a power loss can leave an empty file under the new name.
    try (FileChannel channel = FileChannel.open(staged, APPEND)) {
      channel.force(true);
    }
    if (inherited != null) {
      inherit(inherited);
    }
    try {
      Files.move(staged, target, StandardCopyOption.ATOMIC_MOVE);
    } catch (FileSystemException e) {
      if (inherited == null) {
        throw e;
      }
      overwrite();
    }
  }

  /** Takes any further space first, so that a full disk leaves the old contents. */
  private void overwrite() throws IOException {
    try (FileChannel channel = FileChannel.open(target, StandardOpenOption.WRITE);
        InputStream surplus = Files.newInputStream(staged)) {
      long oldSize = channel.size();
      long newSize = Files.size(staged);
      surplus.skipNBytes(Math.min(oldSize, newSize));
      try {
        surplus.transferTo(Channels.newOutputStream(channel.position(oldSize)));
      } catch (IOException e) {
        channel.truncate(oldSize);
        throw e;
      }
      Files.copy(staged, Channels.newOutputStream(channel.position(0)));
      channel.truncate(newSize);
    }
    if (stream != null) {
      stream.continueIn(target);
    }
    Files.delete(staged);
  }

  private void inherit(PosixFileAttributes old) throws IOException {
    PosixFileAttributeView view = Files.getFileAttributeView(staged, PosixFileAttributeView.class);
    try {
      view.setPermissions(old.permissions());
      view.setGroup(old.group());
      view.setOwner(old.owner());
    } catch (FileSystemException e) {
      // Only root can give a file away, and some file systems have fixed permissions.
    }
  }

  private static void requireNoDirectory(Path file) throws IOException {
    if (Files.isDirectory(file)) {
      throw new IOException("is a directory; expected a file");
    }
  }

  /** Unlike {@link Path#toRealPath}, this also follows a link to a file that does not exist yet. */
  private static Path followLinks(Path file) throws IOException {
    Path path = file.toAbsolutePath();
    for (int i = 0; i < MAX_LINKS; i++) {
      path = path.resolveSibling("").toRealPath().resolve(path.getFileName());
      if (isDescriptor(path) || !Files.isSymbolicLink(path)) {
        return path;
      }
      path = path.resolveSibling(Files.readSymbolicLink(path));
    }
    throw new IOException("too many levels of symbolic links");
  }

  /** Even if it leads to a regular file, the shell that opened that file still writes to it. */
  private static boolean isDescriptor(Path path) {
    return path.startsWith("/proc") || path.startsWith("/dev/fd");
  }

  private static boolean isPosix(Path file) {
    return file.getFileSystem().supportedFileAttributeViews().contains("posix");
  }

  private static @Nullable PosixFileAttributes attributesOf(Path file) throws IOException {
    return isPosix(file) && Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
        ? Files.readAttributes(file, PosixFileAttributes.class)
        : null;
  }

  private static Path temporaryName(Path target, String extension) {
    return target.resolveSibling(".skew-" + UUID.randomUUID() + ".partial" + extension);
  }

  private static Path createBeside(Path target, String extension, boolean isPrivate)
      throws IOException {
    Path file = temporaryName(target, extension);
    try {
      file.toFile().deleteOnExit(); // an interrupt ends the process without closing anything
    } catch (IllegalStateException e) {
      // The process is already exiting.
    }
    return isPrivate && isPosix(file)
        ? Files.createFile(
            file,
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))
        : Files.createFile(file);
  }

  @FunctionalInterface
  private interface Step {
    void run() throws IOException;
  }

  private void attempt(Step step) {
    try {
      step.run();
    } catch (IOException e) {
      throw new OutputException(name, e);
    }
  }

  /** Names the file in the errors of a stream. */
  private final class ReportingStream extends FilterOutputStream {
    ReportingStream(OutputStream out) {
      super(out);
    }

    void continueIn(Path file) throws IOException {
      out.close();
      out = Files.newOutputStream(file, APPEND);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
      attempt(() -> out.write(bytes, offset, length));
    }
  }
}
