package dev.skew.alerts;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Looks up the failures in the JSON of a coverage map. */
public final class MapReports {

  private MapReports() {}

  public static Stream<JsonNode> items(JsonNode array) {
    return StreamSupport.stream(array.spliterator(), false);
  }

  public static JsonNode failure(JsonNode report, String name) {
    return items(report.at("/map/failures"))
        .filter(each -> each.get("name").asText().equals(name))
        .findFirst()
        .orElseThrow();
  }

  public static List<String> with(JsonNode report, String finding) {
    return items(report.at("/map/failures"))
        .filter(each -> each.get("findings").toString().contains('"' + finding + '"'))
        .map(each -> each.get("name").asText())
        .toList();
  }
}
