package dev.skew.serve.cli.query;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import dev.skew.observe.exposition.QueryJson;
import dev.skew.observe.promql.PromqlException;
import dev.skew.observe.promql.PromqlParseException;
import dev.skew.observe.promql.PromqlResult;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;

/** One line for each expression, so that answers can be put beside their questions. */
final class JsonAnswers implements QueryAnswers {

  private static final JsonFactory JSON = new JsonFactory();

  private final PrintStream out;

  JsonAnswers(PrintStream out) {
    this.out = out;
  }

  @Override
  public void answer(String expression, PromqlResult result) {
    line(json -> QueryJson.write(result, json));
  }

  @Override
  public void refusal(String expression, PromqlException reason) {
    boolean isUnread = reason instanceof PromqlParseException;
    line(
        json -> {
          json.writeStartObject();
          json.writeStringField("errorType", isUnread ? "bad_data" : "execution");
          json.writeStringField("error", reason.getMessage());
          json.writeEndObject();
        });
  }

  private interface Content {
    void writeTo(JsonGenerator json) throws IOException;
  }

  private void line(Content content) {
    try (JsonGenerator json = JSON.createGenerator(out)) {
      json.disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET);
      content.writeTo(json);
      json.writeRaw('\n');
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
