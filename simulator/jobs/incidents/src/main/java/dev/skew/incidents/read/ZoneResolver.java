package dev.skew.incidents.read;

import dev.skew.incidents.read.TimeResolver.Entry;
import dev.skew.incidents.read.TimeResolver.MissingContextException;
import dev.skew.kernel.text.TimeZones;
import dev.skew.kernel.text.YamlNodes;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Stream;

/** Gives each time in a list of rows its zone. */
final class ZoneResolver {
  private final FileRecords records;
  private final TimelineReader.Options options;
  private final String onlyZone;

  /** The best guess for a row that has no zone: that of the row above, or any in the file. */
  private String likelyZone;

  ZoneResolver(
      List<Entry> list, List<Entry> all, FileRecords records, TimelineReader.Options options) {
    this.records = records;
    this.options = options;
    List<String> zones = named(list).distinct().toList();
    this.onlyZone = zones.size() == 1 ? zones.get(0) : "";
    this.likelyZone =
        Stream.of(named(list), named(all), Stream.of(records.header().mentionedZone()))
            .flatMap(names -> names)
            .filter(name -> TimeZones.of(name).isPresent())
            .findFirst()
            .orElse("UTC");
  }

  private static Stream<String> named(List<Entry> entries) {
    return entries.stream().map(Entry::zone).filter(zone -> !zone.isEmpty());
  }

  ZoneId of(Entry entry, LocalDateTime local) {
    ZoneId given = options.zone();
    if (given != null && (entry.zone().isEmpty() || TimeZones.isAmbiguous(entry.zone()))) {
      return given;
    }
    String name = entry.zone().isEmpty() ? missing(entry, local) : entry.zone();
    if (TimeZones.isAmbiguous(name)) {
      throw new MissingContextException(
          "zone " + name,
          "is in %s, which several time zones are called; name the zone with --zone, such as --zone Asia/Kolkata"
              .formatted(name));
    }
    ZoneId zone = TimeZones.of(name, given == null ? ZoneOffset.UTC : given).orElse(null);
    if (zone == null) {
      throw new DateTimeException(
          "has the unknown time zone %s; use a name such as UTC or Europe/Paris"
              .formatted(YamlNodes.shorten(name)));
    }
    likelyZone = name;
    if (zone instanceof ZoneOffset offset) {
      TimeZones.regionOfStandardTime(name)
          .ifPresent(region -> warnInSummer(entry, name, local.atOffset(offset), region));
    }
    return zone;
  }

  /** People write PST all year, but it is read as it is written. */
  private void warnInSummer(Entry entry, String name, OffsetDateTime time, String regionName) {
    ZoneId region = TimeZones.of(regionName).orElseThrow();
    if (region.getRules().isDaylightSavings(time.toInstant())) {
      ZoneOffset summer = region.getRules().getOffset(time.toInstant());
      records.warnOnceAt(
          name,
          entry.fields().line(),
          "%s is read as UTC%s, but %s had daylight saving time (UTC%s) on that date; if the times are local, write %s or pass --zone %s"
              .formatted(name, time.getOffset(), region, summer, regionName, region));
    }
  }

  /** A guess is safe only if no other source has times to compare with. */
  private String missing(Entry entry, LocalDateTime local) {
    if (entry.written().date() == null && !onlyZone.isEmpty()) {
      return onlyZone;
    }
    if (!records.header().statedZone().isEmpty()) {
      return records.header().statedZone();
    }
    if (options.isCombined() || !records.isHandwritten()) {
      throw new MissingContextException(
          "zone",
          "has no time zone; use %s for UTC, or name the zone with --zone, such as --zone UTC or --zone America/New_York"
              .formatted(local.toInstant(ZoneOffset.UTC)));
    }
    records.warnOnce(
        entry.fields().line(),
        "times without a zone are read as %s; name another zone with --zone".formatted(likelyZone));
    return likelyZone;
  }
}
