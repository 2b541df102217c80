package dev.skew.system.pekko.builtin;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.serialization.SerializerWithStringManifest;

/** Writes a cart's command as the path for the reply, and after a line break any new contents. */
public final class CartSerializer extends SerializerWithStringManifest {

  private static final int IDENTIFIER = 7001;
  private static final String SHOW = "show";
  private static final String REPLACE = "replace";

  private final ExtendedActorSystem system;

  public CartSerializer(ExtendedActorSystem system) {
    this.system = system;
  }

  @Override
  public int identifier() {
    return IDENTIFIER;
  }

  @Override
  public String manifest(Object command) {
    return command instanceof Cart.Show ? SHOW : REPLACE;
  }

  @Override
  public byte[] toBinary(Object command) {
    String text =
        command instanceof Cart.Replace replace
            ? references().toSerializationFormat(replace.replyTo()) + "\n" + replace.contents()
            : references().toSerializationFormat(((Cart.Show) command).replyTo());
    return text.getBytes(UTF_8);
  }

  @Override
  public Object fromBinary(byte[] bytes, String manifest) {
    String[] parts = new String(bytes, UTF_8).split("\n", 2);
    return manifest.equals(SHOW)
        ? new Cart.Show(references().resolveActorRef(parts[0]))
        : new Cart.Replace(parts[1], references().resolveActorRef(parts[0]));
  }

  private ActorRefResolver references() {
    return ActorRefResolver.get(Adapter.toTyped(system));
  }
}
