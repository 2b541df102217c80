package dev.skew.serve.agent;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.skew.kernel.text.JsonText;
import dev.skew.training.exam.Refusal;
import io.modelcontextprotocol.json.McpJsonMapper;
import io.modelcontextprotocol.json.TypeRef;
import io.modelcontextprotocol.json.jackson2.JacksonMcpJsonMapper;
import io.modelcontextprotocol.json.schema.JsonSchemaValidator;
import io.modelcontextprotocol.json.schema.jackson2.DefaultJsonSchemaValidator;
import io.modelcontextprotocol.server.McpServer;
import io.modelcontextprotocol.server.McpServerFeatures.SyncToolSpecification;
import io.modelcontextprotocol.server.McpSyncServer;
import io.modelcontextprotocol.server.transport.StdioServerTransportProvider;
import io.modelcontextprotocol.spec.McpSchema;
import io.modelcontextprotocol.spec.McpSchema.CallToolResult;
import io.modelcontextprotocol.spec.McpServerSession;
import io.modelcontextprotocol.spec.McpServerTransport;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import reactor.core.publisher.Mono;

/** Serves a {@link ToolSet} to one client over the Model Context Protocol's stdio transport. */
public final class ToolServer {
  private static final int MAX_MESSAGE = 1 << 20;

  private final ToolSet tools;
  private final ObjectMapper mapper = JsonText.mapper();
  private final JsonSchemaValidator validator = new DefaultJsonSchemaValidator(mapper);
  private final CountDownLatch closed = new CountDownLatch(1);
  private volatile boolean hasInputEnded;

  public ToolServer(ToolSet tools) {
    this.tools = tools;
  }

  /**
   * Serves until the connection ends.
   *
   * @return true if the client closed it, false if it sent something other than a message
   */
  public boolean serve(InputStream in, OutputStream out, String version)
      throws InterruptedException {
    McpJsonMapper json = new JacksonMcpJsonMapper(mapper);
    McpSyncServer server =
        McpServer.sync(transport(json, in, out))
            .serverInfo("skew", version)
            .instructions(tools.instructions())
            .capabilities(McpSchema.ServerCapabilities.builder().tools(false).build())
            .jsonMapper(json)
            .jsonSchemaValidator(validator)
            .validateToolInputs(false) // call() does, and adds the remedy
            .immediateExecution(true) // calls run one at a time, in the order of their arrival
            .tools(tools.definitions().stream().map(this::specification).toList())
            .build();
    closed.await();
    server.close();
    return hasInputEnded;
  }

  private SyncToolSpecification specification(JsonNode entry) {
    McpSchema.Tool tool = mapper.convertValue(entry, McpSchema.Tool.class);
    JsonNode properties = entry.at("/inputSchema/properties");
    return new SyncToolSpecification(
        tool,
        (exchange, request) ->
            call(tool, properties, Objects.requireNonNullElse(request.arguments(), Map.of())));
  }

  private CallToolResult call(McpSchema.Tool tool, JsonNode properties, Map<String, Object> given) {
    var validation = validator.validate(tool.inputSchema(), given);
    if (!validation.valid()) {
      String problem = ToolText.limited(validation.errorMessage(), "send shorter arguments");
      String expected = properties.isEmpty() ? "no arguments" : "the arguments " + properties;
      return result(problem + tool.name() + " takes " + expected, true);
    }
    ObjectNode arguments = mapper.valueToTree(given);
    properties.forEachEntry((name, schema) -> arguments.putIfAbsent(name, schema.path("default")));
    try {
      return result(tools.call(tool.name(), arguments), false);
    } catch (Refusal e) {
      return result(String.valueOf(e.getMessage()), true);
    }
  }

  private static CallToolResult result(String text, boolean isError) {
    return CallToolResult.builder().addTextContent(text).isError(isError).build();
  }

  /** The SDK's transport, extended to report when and why the connection ends. */
  private StdioServerTransportProvider transport(
      McpJsonMapper json, InputStream in, OutputStream out) {
    Replies replies = new Replies(out);
    InputStream watched =
        new FilterInputStream(PingFilter.start(in, out, MAX_MESSAGE)) {
          @Override
          public int read(byte[] bytes, int offset, int length) throws IOException {
            int count = super.read(bytes, offset, length);
            hasInputEnded = count < 0;
            if (hasInputEnded) {
              replies.drain();
            }
            return count;
          }
        };
    return new StdioServerTransportProvider(json, watched, replies, MAX_MESSAGE) {
      @Override
      public void setSessionFactory(McpServerSession.Factory factory) {
        super.setSessionFactory(
            transport -> factory.create(new Watched(transport, replies, closed)));
      }
    };
  }

  private record Watched(McpServerTransport transport, Replies replies, CountDownLatch closed)
      implements McpServerTransport {
    @Override
    public Mono<Void> sendMessage(McpSchema.JSONRPCMessage message) {
      replies.onQueued();
      return transport.sendMessage(message);
    }

    @Override
    public <T> T unmarshalFrom(Object data, TypeRef<T> type) {
      return transport.unmarshalFrom(data, type);
    }

    @Override
    public Mono<Void> closeGracefully() {
      return transport.closeGracefully().doOnTerminate(closed::countDown);
    }
  }
}
