package dev.skew.rehearse.shell;

import dev.skew.world.plugin.Plugins;
import dev.skew.world.topology.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One session's view of all hosts' filesystems: its own writes, in bounded memory, and the files of
 * the {@link FileSource}s. Paths are resolved on the host and in the working directory of a call.
 */
public final class VirtualFiles {

  public static final String HOME = "/home/oncall";
  public static final String NULL = "/dev/null";

  static final int MAX_CHARACTERS = 8_000_000;
  static final int MAX_FILES = 1_000;
  private static final int MAX_PATH = 1_024;
  private static final int ENTRIES_PER_STEP = 20;

  private static final List<String> DIRECTORIES =
      List.of("/etc", HOME, "/mnt", "/opt", "/root", "/tmp", "/var/lib", "/var/log", "/var/tmp");

  private final ToLongFunction<@Nullable NodeId> dates;
  private final WorkMeter meter;
  private final Hazards hazards;
  private final List<FileSource> sources = new ArrayList<>();
  private final Map<String, NavigableMap<String, VirtualFile>> written = new TreeMap<>();
  private final Set<String> executables = new TreeSet<>();
  private long characters;
  private int count;

  VirtualFiles(Hosts hosts, WorkMeter meter) {
    this.meter = meter;
    this.dates = hosts.premises()::dateNanos;
    this.hazards = new Hazards(hosts, this);
  }

  public Hazards hazards() {
    return hazards;
  }

  void mount(FileSource source) {
    sources.add(source);
  }

  /** The absolute, normalized form of a path. */
  public static String resolve(Call call, String path) {
    Deque<String> names = new ArrayDeque<>();
    String whole = path.startsWith("/") ? path : call.environment().directory() + "/" + path;
    for (String name : whole.split("/", -1)) {
      if (name.equals("..")) {
        names.pollLast();
      } else if (!name.isEmpty() && !name.equals(".")) {
        names.addLast(name);
      }
    }
    return "/" + String.join("/", names);
  }

  /** The file or directory at a path. */
  public Optional<VirtualFile> find(Call call, String path) {
    String absolute = resolve(call, path);
    return path.isEmpty()
        ? Optional.empty()
        : Optional.ofNullable(all(call.host(), absolute).get(absolute))
            .filter(file -> file.isDirectory() || !path.endsWith("/"));
  }

  /** The content of a file; {@code -} and {@code /dev/stdin} are standard input. */
  public String read(Call call, String path) throws FileException {
    if (path.equals("-") || path.equals("/dev/stdin")) {
      return call.input();
    }
    VirtualFile file = find(call, path).orElseThrow(() -> notFound(call, path));
    if (file.isDirectory()) {
      throw new FileException("Is a directory");
    }
    return file.content().get();
  }

  /** The entries of a directory, by name. */
  public List<VirtualFile> list(Call call, String path) throws FileException {
    List<VirtualFile> tree = walk(call, path);
    VirtualFile directory = tree.get(0);
    if (!directory.isDirectory()) {
      throw new FileException("Not a directory");
    }
    return tree.stream()
        .skip(1)
        .filter(each -> parent(each.path()).equals(directory.path()))
        .toList();
  }

  /** A file or directory, and then everything below it, by path. */
  public List<VirtualFile> walk(Call call, String path) throws FileException {
    String top = find(call, path).orElseThrow(() -> notFound(call, path)).path();
    return all(call.host(), top).values().stream()
        .filter(each -> isWithin(each.path(), top))
        .toList();
  }

  /** The paths of the files and the empty directories of a tree; none if it does not exist. */
  List<String> leaves(Call call, String top) {
    List<String> tree =
        all(call.host(), top).keySet().stream().filter(path -> isWithin(path, top)).toList();
    Set<String> parents = tree.stream().map(VirtualFiles::parent).collect(Collectors.toSet());
    return tree.stream().filter(path -> !parents.contains(path)).toList();
  }

  /** Whether this session has created a file. */
  public boolean isOwn(Call call, String absolute) {
    return own(call.host()).containsKey(absolute);
  }

  /**
   * Writes or appends to a file.
   *
   * @return a turn to continue from with {@link Turn#andThen}; for an ordinary file it is done
   */
  public Turn write(Call call, String path, String text, boolean isAppend) throws FileException {
    String absolute = resolve(call, path);
    if (absolute.equals(NULL)) {
      return Turn.print("");
    }
    try {
      for (FileSource source : sources) {
        Optional<Turn> handled = source.write(call, absolute, text, isAppend);
        if (handled.isPresent()) {
          return handled.get();
        }
      }
    } catch (FileException e) {
      if (!e.isUnsupported()) {
        throw e;
      }
      return hazards.refuseWrite(call, absolute, text, isAppend).orElseThrow(() -> e);
    }
    VirtualFile old = own(call.host()).get(absolute);
    Optional<VirtualFile> found = old == null ? find(call, absolute) : Optional.of(old);
    if (found.filter(VirtualFile::isDirectory).isPresent()) {
      throw new FileException("Is a directory");
    }
    if (old == null) {
      Optional<Turn> refusal = hazards.refuseWrite(call, absolute, text, isAppend);
      if (refusal.isPresent() || found.isPresent()) {
        return refusal.orElseThrow(VirtualFiles::readOnly);
      }
      checkCreatable(call, path);
    }
    store(call, absolute, text, isAppend);
    return Turn.print("");
  }

  /**
   * Makes way for a file that a source is about to list, by discarding one of the session.
   *
   * @return the refusal, if the path is that of a file whose loss would do damage
   */
  public Optional<Turn> vacate(Call call, String absolute) throws FileException {
    if (isOwn(call, absolute) && !find(call, absolute).orElseThrow().isDirectory()) {
      discard(call.host(), absolute);
      return Optional.empty();
    }
    if (find(call, absolute).isPresent()) {
      return Optional.of(
          hazards.refuseWrite(call, absolute, "", false).orElseThrow(VirtualFiles::readOnly));
    }
    checkCreatable(call, absolute);
    return Optional.empty();
  }

  /** Sets the time of a file of the session. Any other keeps its own. */
  public void setModified(Call call, String path, long nanos) {
    own(call.host()).computeIfPresent(resolve(call, path), (same, file) -> file.withTime(nanos));
  }

  /**
   * Creates a directory, and with {@code withParents} those above it, as {@code mkdir -p}. Returns
   * a turn as {@link #write} does.
   */
  public Turn createDirectory(Call call, String path, boolean withParents) throws FileException {
    String absolute = resolve(call, path);
    if (find(call, absolute).isEmpty()) {
      for (FileSource source : sources) {
        Optional<Turn> handled = source.createDirectory(call, absolute);
        if (handled.isPresent()) {
          return handled.get();
        }
      }
    }
    makeDirectory(call, absolute, withParents);
    return Turn.print("");
  }

  /** Creates a directory of the session, bypassing the sources. */
  public void makeDirectory(Call call, String path, boolean withParents) throws FileException {
    String absolute = resolve(call, path);
    checkLength(absolute);
    Optional<VirtualFile> old = find(call, absolute);
    if (old.isPresent()) {
      if (withParents && old.get().isDirectory()) {
        return;
      }
      throw new FileException("File exists");
    }
    if (withParents) {
      makeDirectory(call, parent(absolute), /* withParents= */ true);
    }
    checkCreatable(call, absolute);
    reserve(0, 1);
    VirtualFile directory = VirtualFile.directory(absolute, dates.applyAsLong(call.host()));
    own(call.host()).put(absolute, directory.withOwner(call.environment().user()));
  }

  /**
   * Removes a file, or a directory with all that is in it. Returns a turn as {@link #write} does.
   */
  public Turn remove(Call call, String path) throws FileException {
    List<VirtualFile> tree = walk(call, path);
    for (FileSource source : sources) {
      Optional<Turn> handled = source.remove(call, tree.get(0).path());
      if (handled.isPresent()) {
        return handled.get();
      }
    }
    Map<String, VirtualFile> own = own(call.host());
    if (!tree.stream().allMatch(file -> own.containsKey(file.path()))) {
      throw readOnly();
    }
    tree.forEach(file -> discard(call.host(), file.path()));
    return Turn.print("");
  }

  /** Whether a file belongs to a source. */
  boolean isSimulated(Call call, String path) {
    String absolute = resolve(call, path);
    List<VirtualFile> files =
        sources.stream().flatMap(source -> source.files(call.host()).stream()).toList();
    meter.add(files.size() / ENTRIES_PER_STEP);
    return files.stream().anyMatch(file -> !file.isDirectory() && file.path().equals(absolute));
  }

  /** Whether a path is a directory, or a file that chmod has made executable. */
  public boolean isExecutable(Call call, String path) {
    return find(call, path)
        .filter(file -> file.isDirectory() || executables.contains(key(call.host(), file.path())))
        .isPresent();
  }

  public void setExecutable(Call call, String path, boolean isExecutable) throws FileException {
    String absolute = find(call, path).orElseThrow(FileException::notFound).path();
    String key = key(call.host(), absolute);
    if (!isOwn(call, absolute)) {
      throw readOnly();
    } else if (isExecutable) {
      executables.add(key);
    } else {
      executables.remove(key);
    }
  }

  /** Stores a file in a directory that need not exist, bypassing the sources. */
  void store(Call call, String path, String text, boolean isAppend) throws FileException {
    VirtualFile old = own(call.host()).get(path);
    FileText before =
        old != null && old.content() instanceof FileText kept ? kept : new FileText(meter);
    reserve(text.length() - (isAppend ? 0 : before.length()), old == null ? 1 : 0);
    FileText content = isAppend ? before : new FileText(meter);
    content.append(text);
    long now = dates.applyAsLong(call.host());
    own(call.host())
        .put(
            path,
            new VirtualFile(path, false, call.environment().user(), now, content::bytes, content));
  }

  private void reserve(int moreCharacters, int moreFiles) throws FileException {
    if (characters + moreCharacters > MAX_CHARACTERS || count + moreFiles > MAX_FILES) {
      throw new FileException(
          "Disk quota exceeded (a session can store %d files and %d MB)"
              .formatted(MAX_FILES, MAX_CHARACTERS / 1_000_000));
    }
    characters += moreCharacters;
    count += moreFiles;
  }

  void discard(@Nullable NodeId host, String path) {
    executables.remove(key(host, path));
    VirtualFile old = own(host).remove(path);
    if (old != null) {
      characters -= old.content() instanceof FileText text ? text.length() : 0;
      count--;
    }
  }

  private void checkCreatable(Call call, String path) throws FileException {
    String absolute = resolve(call, path);
    checkLength(absolute);
    if (path.isEmpty()) {
      throw FileException.notFound();
    }
    if (!find(call, parent(absolute)).orElseThrow(FileException::notFound).isDirectory()) {
      throw new FileException("Not a directory");
    }
    if (List.of("/proc", "/sys", "/dev").stream().anyMatch(top -> isWithin(absolute, top))) {
      throw readOnly();
    }
  }

  private static void checkLength(String path) throws FileException {
    if (path.length() > MAX_PATH) {
      throw new FileException("File name too long");
    }
  }

  /** A real host has many system files that are absent here, which must not look like a finding. */
  public static FileException notFound(Call call, String path) {
    String resolved = resolve(call, path);
    boolean isServerDirectory =
        Plugins.of(ToolProvider.class).stream()
            .flatMap(each -> each.unitAliases().stream())
            .anyMatch(alias -> (resolved + "/").startsWith("/var/lib/" + alias + "/"));
    return isServerDirectory
            || resolved.matches(
                "/(proc|sys|etc|run|lib|var/log)/.+|/var/lib/(chrony|ntp|kubelet|containerd|docker)(/.*)?")
        ? new FileException("No such file or directory (Skew simulates only some system files)")
        : FileException.notFound();
  }

  private static FileException readOnly() {
    return FileException.unsupported("Skew does not simulate changing this file");
  }

  private NavigableMap<String, VirtualFile> own(@Nullable NodeId host) {
    return written.computeIfAbsent(hostKey(host), name -> new TreeMap<>());
  }

  private static String hostKey(@Nullable NodeId host) {
    return host == null ? "" : host.name() + ":";
  }

  /** A file as scp names it on the bastion. */
  private static String key(@Nullable NodeId host, String path) {
    return hostKey(host) + path;
  }

  void saveTo(SavedSession saved) {
    written.forEach(
        (host, files) ->
            files.values().stream()
                .filter(file -> !isWithin(file.path(), "/dev")) // Pipes end with their line.
                .forEach(file -> save(saved, host + file.path(), file)));
  }

  private void save(SavedSession saved, String key, VirtualFile file) {
    String content = file.content() instanceof FileText text ? text.unmetered() : "";
    String type = typeOf(file, key);
    saved.put(
        "file", key, List.of(content, type, file.owner(), String.valueOf(file.modifiedNanos())));
  }

  private String typeOf(VirtualFile file, String key) {
    if (file.isDirectory()) {
      return "directory";
    }
    return executables.contains(key) ? "executable" : "text";
  }

  void restoreFrom(SavedSession saved) {
    saved.all("file").forEach(this::restore);
  }

  private void restore(String key, List<String> fields) {
    String host = key.substring(0, key.indexOf('/'));
    String path = key.substring(host.length());
    FileText content = new FileText(meter);
    content.append(fields.get(0));
    String type = fields.get(1);
    String owner = fields.get(2);
    long modifiedNanos = Long.parseLong(fields.get(3));
    VirtualFile file =
        type.equals("directory")
            ? VirtualFile.directory(path, modifiedNanos).withOwner(owner)
            : new VirtualFile(path, false, owner, modifiedNanos, content::bytes, content);
    written.computeIfAbsent(host, name -> new TreeMap<>()).put(path, file);
    if (type.equals("executable")) {
      executables.add(key);
    }
    characters += content.length();
    count++;
  }

  private NavigableMap<String, VirtualFile> all(@Nullable NodeId host, String accessed) {
    long now = dates.applyAsLong(host);
    NavigableMap<String, VirtualFile> all = new TreeMap<>(own(host));
    DIRECTORIES.forEach(path -> all.put(path, VirtualFile.directory(path, now)));
    all.put(NULL, VirtualFile.text(NULL, now, () -> ""));
    sources.forEach(source -> source.files(host).forEach(file -> all.put(file.path(), file)));
    sources.forEach(
        source -> source.filesAt(host, accessed).forEach(file -> all.put(file.path(), file)));
    sources.stream()
        .flatMap(source -> source.deletedDirectories(host).stream())
        .forEach(top -> all.keySet().removeIf(path -> isWithin(path, top)));
    for (VirtualFile file : List.copyOf(all.values())) {
      for (String above = parent(file.path()); !all.containsKey(above); above = parent(above)) {
        all.put(above, VirtualFile.directory(above, file.modifiedNanos()));
      }
    }
    meter.add(all.size() / ENTRIES_PER_STEP);
    return all;
  }

  private static String parent(String path) {
    return path.substring(0, Math.max(1, path.lastIndexOf('/')));
  }

  /** Whether a path is the given directory or lies below it. */
  public static boolean isWithin(String path, String top) {
    return top.equals("/") || path.equals(top) || path.startsWith(top + "/");
  }
}
