package dev.skew.incidents.read;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.Listing;
import dev.skew.kernel.text.YamlNodes;
import dev.skew.rehearse.incident.sheet.DecodedText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/**
 * The files of a Slack export: lists of users and channels, and a directory for each channel with a
 * file for each day. The names in an archive are never used as paths.
 */
public final class SlackExport {
  private static final int MAX_FILES = 20_000;
  private static final Pattern DAY =
      Pattern.compile("(?:^|/)([^/\\p{Cc}]++)/\\d{4}-\\d\\d-\\d\\d\\.json$");
  private static final Pattern NAME_LIST =
      Pattern.compile("(?:^|[/\\\\])(users|org_users|channels|groups)\\.json$");

  /** A file of the export. */
  private record Member(String path, long size, Source source) {}

  private interface Source {
    InputStream open() throws IOException;
  }

  private SlackExport() {}

  static boolean isNameList(String path) {
    return NAME_LIST.matcher(path).find();
  }

  /**
   * Reads an unpacked export.
   *
   * @param channel the only one to read; null for all
   * @return no files if the directory has no channels
   */
  public static List<TimelineFile> read(Path directory, @Nullable String channel)
      throws BadFileException, IOException {
    List<Member> members = new ArrayList<>();
    try (Stream<Path> paths = Files.walk(directory, 2)) {
      for (Path path : paths.filter(Files::isRegularFile).toList()) {
        String relative = directory.relativize(path).toString();
        members.add(new Member(relative, Files.size(path), () -> Files.newInputStream(path)));
      }
    }
    return read(directory.toString(), members, channel);
  }

  /**
   * Only {@link ZipFile} gives the sizes of entries without expanding them, and it needs a file.
   */
  static List<TimelineFile> unzip(String name, byte[] bytes, @Nullable String channel)
      throws BadFileException {
    try {
      Path copy = Files.createTempFile("skew-export", ".zip");
      try (ZipFile zip = new ZipFile(Files.write(copy, bytes).toFile())) {
        return read(name, zip.stream().map(entry -> member(zip, entry)).toList(), channel);
      } finally {
        Files.delete(copy);
      }
    } catch (IOException | IllegalArgumentException e) {
      String message = "cannot be read as a ZIP archive (%s); download it again, or unpack it";
      throw DecodedText.refusal(name, message.formatted(e.getMessage()));
    }
  }

  private static Member member(ZipFile zip, ZipEntry entry) {
    return new Member(entry.getName(), entry.getSize(), () -> zip.getInputStream(entry));
  }

  private static String channel(Member member) {
    return channelOf(member.path());
  }

  /** Returns an empty string unless the path is like that of a day. */
  static String channelOf(String path) {
    Matcher day = DAY.matcher(path.replace('\\', '/'));
    return day.find() ? day.group(1) : "";
  }

  private static List<TimelineFile> read(String name, List<Member> all, @Nullable String selected)
      throws BadFileException, IOException {
    Set<String> channels = new TreeSet<>(all.stream().map(SlackExport::channel).toList());
    channels.remove("");
    if (channels.isEmpty()) {
      return List.of();
    }
    String listed = Listing.of(channels, 20);
    if (selected != null && channels.size() > 1 && !channels.contains(selected)) {
      throw DecodedText.refusal(
          name,
          "has no channel %s; select one with --incident: %s"
              .formatted(YamlNodes.shorten(selected), listed));
    }
    Set<String> wanted = selected == null || channels.size() == 1 ? channels : Set.of(selected);
    List<Member> members =
        all.stream()
            .filter(each -> isNameList(each.path()) || wanted.contains(channel(each)))
            .sorted(Comparator.comparing(Member::path))
            .toList();
    double bytesInAll = members.stream().mapToDouble(each -> Math.max(0, each.size())).sum();
    if (members.size() > MAX_FILES || bytesInAll > TimelineReader.MAX_BYTES) {
      String fix =
          wanted.size() > 1
              ? "pass the directory of one channel, or in an import, select one channel with --incident: "
                  + listed
              : "export a shorter time range";
      throw DecodedText.refusal(
          name,
          "expands to more than %d MiB or %d files; %s"
              .formatted(TimelineReader.MAX_BYTES >> 20, MAX_FILES, fix));
    }
    List<TimelineFile> files = new ArrayList<>();
    for (Member member : members) {
      try (InputStream in = member.source().open()) {
        byte[] bytes = in.readNBytes((int) Math.max(0, member.size()));
        if (in.read() >= 0) {
          throw DecodedText.refusal(
              name,
              "%s is larger than its stated size; export it again"
                  .formatted(YamlNodes.shorten(member.path())));
        }
        String path = name + "/" + member.path().replaceAll("\\p{Cc}", "?");
        DecodedText file = DecodedText.of(path, bytes);
        files.add(new TimelineFile(path, file.text(), file.isEncodingGuessed(), channel(member)));
      }
    }
    return files;
  }
}
