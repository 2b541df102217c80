package dev.skew.serve.sandbox;

import dev.skew.serve.sandbox.SandboxProtocol.Command;
import dev.skew.serve.sandbox.SandboxProtocol.Strayed;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.serialization.SerializerWithStringManifest;

/**
 * Takes to another server who asks, but not the question, which only makes sense where the sandbox
 * runs. So whoever asks after it has moved hears of that at once, and not by silence.
 */
public final class StraySerializer extends SerializerWithStringManifest {

  /** Any number above those that Pekko keeps for itself: "skew" in ASCII. */
  private static final int ID = 0x736b6577;

  private final ExtendedActorSystem system;

  /** Called by Pekko. */
  public StraySerializer(ExtendedActorSystem system) {
    this.system = system;
  }

  @Override
  public int identifier() {
    return ID;
  }

  @Override
  public String manifest(Object question) {
    return "";
  }

  @Override
  public byte[] toBinary(Object question) {
    return resolver()
        .toSerializationFormat(Objects.requireNonNull(((Command) question).replyTo()))
        .getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public Object fromBinary(byte[] bytes, String manifest) {
    return new Strayed(resolver().resolveActorRef(new String(bytes, StandardCharsets.UTF_8)));
  }

  private ActorRefResolver resolver() {
    return ActorRefResolver.get(Adapter.toTyped(system));
  }
}
