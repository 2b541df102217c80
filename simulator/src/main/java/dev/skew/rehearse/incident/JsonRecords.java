package dev.skew.rehearse.incident;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.skew.kernel.text.Problems;
import dev.skew.rehearse.incident.Fields.Field;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads JSON objects: one a line, a list of them, or an answer of PagerDuty that has such a list.
 */
final class JsonRecords {

  private static final ObjectMapper JSON = new ObjectMapper();

  private final Problems problems;
  private final List<Fields> records = new ArrayList<>();

  private JsonRecords(Problems problems) {
    this.problems = problems;
  }

  static List<Fields> read(String text, Problems problems) {
    JsonRecords reading = new JsonRecords(problems);
    List<String> lines = text.lines().toList();
    boolean isOneALine =
        lines.stream().filter(line -> !line.isBlank()).limit(1).anyMatch(JsonRecords::isWhole);
    if (!isOneALine) {
      reading.document(text, 0);
      return reading.records;
    }
    for (int i = 0; i < lines.size(); i++) {
      if (!lines.get(i).isBlank()) {
        reading.document(lines.get(i), i);
      }
    }
    return reading.records;
  }

  private static boolean isWhole(String line) {
    return line.strip().endsWith("}");
  }

  private void document(String text, int linesBefore) {
    try (JsonParser json = JSON.createParser(text)) {
      json.nextToken();
      value(json, linesBefore);
      if (json.nextToken() != null) {
        report(
            json.currentTokenLocation(),
            linesBefore,
            "unexpected second value; write one object per line");
      }
    } catch (JsonProcessingException wrong) {
      String reason = wrong.getOriginalMessage().replaceFirst("(?s) \\(start marker.*", "");
      report(wrong.getLocation(), linesBefore, "invalid JSON: " + reason);
    } catch (IOException e) {
      throw new UncheckedIOException(e); // of a text that is in memory
    }
  }

  private void value(JsonParser json, int linesBefore) throws IOException {
    if (json.currentToken() == JsonToken.START_ARRAY) {
      while (json.nextToken() != JsonToken.END_ARRAY) {
        value(json, linesBefore);
      }
    } else if (json.currentToken() == JsonToken.START_OBJECT) {
      object(json, linesBefore);
    } else {
      report(json.currentTokenLocation(), linesBefore, "must be an object, got " + json.getText());
      json.skipChildren();
    }
  }

  private void object(JsonParser json, int linesBefore) throws IOException {
    JsonLocation start = json.currentTokenLocation();
    Map<String, Field> fields = new LinkedHashMap<>();
    boolean isList = false;
    while (json.nextToken() != JsonToken.END_OBJECT) {
      String name = json.currentName();
      JsonLocation place = json.currentTokenLocation();
      if (json.nextToken() == JsonToken.START_ARRAY && name.equals(PagerDuty.ENTRIES)) {
        value(json, linesBefore);
        isList = true;
        continue;
      }
      Field field =
          new Field(linesBefore + place.getLineNr(), place.getColumnNr(), JSON.readTree(json));
      if (fields.put(name, field) != null) {
        problems.add(field.line(), field.column(), name, "duplicate field; remove one");
      }
    }
    if (!isList) {
      records.add(new Fields(linesBefore + start.getLineNr(), start.getColumnNr(), fields));
    }
  }

  private void report(JsonLocation place, int linesBefore, String message) {
    problems.add(linesBefore + place.getLineNr(), place.getColumnNr(), "", message);
  }
}
