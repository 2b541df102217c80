package dev.skew.serve.sandbox;

import dev.skew.serve.sandbox.SandboxProtocol.Command;
import dev.skew.serve.sandbox.SandboxProtocol.Misrouted;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.serialization.SerializerWithStringManifest;

/**
 * Serializes only the reply address of a local command that is sent after its sandbox has moved, so
 * that the caller gets an error instead of a timeout.
 */
public final class MisroutedCommandSerializer extends SerializerWithStringManifest {

  /** Above the range that Pekko reserves: "skew" in ASCII. */
  private static final int ID = 0x736b6577;

  private final ExtendedActorSystem system;

  /** Called by Pekko. */
  public MisroutedCommandSerializer(ExtendedActorSystem system) {
    this.system = system;
  }

  @Override
  public int identifier() {
    return ID;
  }

  @Override
  public String manifest(Object command) {
    return "";
  }

  @Override
  public byte[] toBinary(Object command) {
    return resolver()
        .toSerializationFormat(Objects.requireNonNull(((Command) command).replyTo()))
        .getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public Object fromBinary(byte[] bytes, String manifest) {
    return new Misrouted(resolver().resolveActorRef(new String(bytes, StandardCharsets.UTF_8)));
  }

  private ActorRefResolver resolver() {
    return ActorRefResolver.get(Adapter.toTyped(system));
  }
}
