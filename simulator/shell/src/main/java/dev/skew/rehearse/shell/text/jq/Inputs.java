package dev.skew.rehearse.shell.text.jq;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.text.Invocation;
import dev.skew.rehearse.shell.text.Lines;
import dev.skew.rehearse.shell.text.ToolException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import net.thisptr.jackson.jq.exception.JsonQueryException;

/** The JSON values or raw lines of the input, which is read only when a filter needs it. */
final class Inputs implements Iterator<JsonNode> {

  private static final ObjectMapper JSON = new ObjectMapper();

  private final Invocation io;
  private final Arguments args;
  private final Deque<JsonNode> values = new ArrayDeque<>();
  private String location = "<unknown>";
  private String error = "";
  private boolean isRead;

  Inputs(Invocation io, Arguments args) {
    this.io = io;
    this.args = args;
  }

  static JsonNode parseOne(String text) throws JsonQueryException {
    ArrayNode all = parseAll(text);
    if (all.size() != 1) {
      throw new JsonQueryException("expected one JSON value, got " + all.size());
    }
    return all.get(0);
  }

  static ArrayNode parseAll(String text) throws JsonQueryException {
    ArrayNode all = JSON.createArrayNode();
    parse(text, all::add);
    return all;
  }

  private static void parse(String text, Consumer<JsonNode> sink) throws JsonQueryException {
    try (JsonParser parser = JSON.createParser(text)) {
      while (parser.nextToken() != null) {
        JsonNode value = JSON.readTree(parser);
        sink.accept(value);
      }
    } catch (JsonProcessingException e) {
      String at =
          e.getLocation() == null
              ? ""
              : " at line %d, column %d"
                  .formatted(e.getLocation().getLineNr(), e.getLocation().getColumnNr());
      throw new JsonQueryException(e.getOriginalMessage().split(": | \\(", 2)[0] + at, e);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  String location() {
    return location;
  }

  @Override
  public boolean hasNext() {
    if (!isRead) {
      isRead = true;
      read();
    }
    if (values.isEmpty() && !error.isEmpty()) {
      throw new ToolException(Jq.RUNTIME_ERROR, "parse error: " + error);
    }
    return !values.isEmpty();
  }

  @Override
  public JsonNode next() {
    if (!hasNext()) {
      throw new NoSuchElementException();
    }
    return values.remove();
  }

  private void read() {
    List<String> files = args.operandsFrom(1);
    String text =
        io.sources(files, 2).stream().map(Invocation.Source::text).collect(Collectors.joining());
    location = (files.isEmpty() ? "<stdin>" : files.get(0)) + ":" + Lines.of(text).size();
    if (args.has("-R")) {
      (args.has("-s") ? List.of(text) : Lines.of(text))
          .forEach(each -> values.add(TextNode.valueOf(each)));
      return;
    }
    try {
      if (args.has("-s")) {
        values.add(parseAll(text));
      } else {
        parse(text, values::add);
      }
    } catch (JsonQueryException e) {
      error = e.getOriginalMessage();
    }
  }
}
