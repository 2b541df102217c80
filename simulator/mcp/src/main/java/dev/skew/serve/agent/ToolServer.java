package dev.skew.serve.agent;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.skew.training.exam.Refusal;
import io.modelcontextprotocol.common.McpTransportContext;
import io.modelcontextprotocol.json.McpJsonMapper;
import io.modelcontextprotocol.json.jackson2.JacksonMcpJsonMapper;
import io.modelcontextprotocol.json.schema.JsonSchemaValidator;
import io.modelcontextprotocol.json.schema.JsonSchemaValidator.ValidationResponse;
import io.modelcontextprotocol.json.schema.jackson2.DefaultJsonSchemaValidator;
import io.modelcontextprotocol.modern.JsonRpc.JSONRPCRequest;
import io.modelcontextprotocol.modern.JsonRpc.JSONRPCResponse;
import io.modelcontextprotocol.modern.McpSchema;
import io.modelcontextprotocol.modern.McpSchema.CacheScope;
import io.modelcontextprotocol.modern.McpSchema.CallToolOutcome;
import io.modelcontextprotocol.modern.McpSchema.CallToolRequest;
import io.modelcontextprotocol.modern.McpSchema.CallToolResult;
import io.modelcontextprotocol.modern.McpSchema.Implementation;
import io.modelcontextprotocol.modern.McpSchema.TextContent;
import io.modelcontextprotocol.modern.server.HmacRequestStateCodec;
import io.modelcontextprotocol.modern.server.McpRequestContext;
import io.modelcontextprotocol.modern.server.McpServer;
import io.modelcontextprotocol.modern.server.McpSyncResponse;
import io.modelcontextprotocol.modern.server.McpTransportResponse;
import io.modelcontextprotocol.modern.server.RequestStateCodec;
import io.modelcontextprotocol.modern.server.feature.McpSyncTool;
import io.modelcontextprotocol.modern.server.feature.McpSyncToolRepository;
import io.modelcontextprotocol.modern.server.feature.ToolsFeature;
import io.modelcontextprotocol.modern.server.feature.ToolsPage;
import java.io.InputStream;
import java.io.PrintStream;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Serves a {@link ToolSet} to one client of the Model Context Protocol. */
public final class ToolServer {
  /** The key under which the SDK carries a call's cancellation to its tool. */
  private static final String IS_CANCELED = "isCanceled";

  private static final int STATE_KEY_BYTES = 32;

  private final ObjectMapper mapper =
      new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
  private final McpJsonMapper json = new JacksonMcpJsonMapper(mapper);
  private final JsonSchemaValidator validator = new DefaultJsonSchemaValidator(mapper);
  private final ToolSet tools;
  private final LegacyRevisions legacy;
  private final McpServer server;

  public ToolServer(ToolSet tools, String version) {
    this.tools = tools;
    Implementation identity = Implementation.builder("skew", version).build();
    Catalog catalog = new Catalog(tools.tools().stream().map(this::bind).toList());
    this.legacy = new LegacyRevisions(identity, tools.instructions());
    this.server =
        McpServer.builder()
            .serverInfo(identity)
            .instructions(tools.instructions())
            .jsonMapper(json)
            .requestStateCodec(stateCodec())
            .feature(ToolsFeature.ofSync(catalog, json, this::validate, 0, CacheScope.PRIVATE))
            .build();
  }

  /** No tool keeps state in a request, but the SDK logs a warning unless it is given a key. */
  private RequestStateCodec stateCodec() {
    byte[] key = new byte[STATE_KEY_BYTES];
    new SecureRandom().nextBytes(key);
    return HmacRequestStateCodec.builder().key(key).jsonMapper(json).build();
  }

  /** Serves until the input has ended, and every request is answered or canceled. */
  public void serve(InputStream in, PrintStream out) throws InterruptedException {
    new StdioConnection(json, out, this::answer).serve(in);
  }

  private JSONRPCResponse answer(JSONRPCRequest request, BooleanSupplier isCanceled) {
    return legacy.answer(request, current -> dispatch(current, isCanceled));
  }

  private JSONRPCResponse dispatch(JSONRPCRequest request, BooleanSupplier isCanceled) {
    McpTransportContext context = McpTransportContext.create(Map.of(IS_CANCELED, isCanceled));
    McpTransportResponse response = server.handleBlocking(context, request).block();
    // No tool streams its reply.
    return response instanceof McpTransportResponse.Result result
        ? result.response()
        : ((McpTransportResponse.Error) Objects.requireNonNull(response)).response();
  }

  /** Adds the remedy to the SDK's message on invalid arguments. */
  private ValidationResponse validate(Map<String, Object> schema, Object arguments) {
    ValidationResponse validation = validator.validate(schema, arguments);
    if (validation.valid()) {
      return validation;
    }
    JsonNode properties = mapper.valueToTree(schema).path("properties");
    String problem = ToolText.limited(validation.errorMessage(), "send shorter arguments");
    String expected = properties.isEmpty() ? "no arguments" : "the arguments " + properties;
    return ValidationResponse.asInvalid(problem + "This tool takes " + expected);
  }

  private McpSyncTool bind(Tool tool) {
    return McpSyncTool.of(
        mapper.convertValue(tool.definition(), McpSchema.Tool.class),
        (context, request) -> McpSyncResponse.result(call(tool, context, request)));
  }

  private CallToolOutcome call(Tool tool, McpRequestContext context, CallToolRequest request) {
    Map<String, Object> given = Objects.requireNonNullElse(request.arguments(), Map.of());
    ObjectNode arguments = mapper.valueToTree(given);
    JsonNode properties = tool.definition().at("/inputSchema/properties");
    properties.forEachEntry((name, schema) -> arguments.putIfAbsent(name, schema.path("default")));
    BooleanSupplier isCanceled = (BooleanSupplier) context.transportContext().get(IS_CANCELED);
    try {
      return result(tools.call(tool, arguments, isCanceled), false);
    } catch (Refusal e) {
      return result(String.valueOf(e.getMessage()), true);
    }
  }

  private static CallToolResult result(String text, boolean isError) {
    return CallToolResult.builder()
        .addContent(TextContent.builder(text).build())
        .isError(isError)
        .build();
  }

  private record Catalog(List<McpSyncTool> tools) implements McpSyncToolRepository {
    @Override
    public ToolsPage list(McpRequestContext context, @Nullable String cursor) {
      return ToolsPage.of(tools.stream().map(McpSyncTool::definition).toList());
    }

    @Override
    public @Nullable McpSyncTool find(McpRequestContext context, String name) {
      return tools.stream()
          .filter(tool -> tool.definition().name().equals(name))
          .findFirst()
          .orElse(null);
    }
  }
}
