package dev.skew.serve.http.routing;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import inet.ipaddr.IPAddress;
import inet.ipaddr.IPAddressNetwork;
import inet.ipaddr.IPAddressString;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.RemoteAddress;

/**
 * A reverse proxy that authenticates people and names them in a header.
 *
 * @param header empty if there is none
 * @param signsUp whether an unknown person becomes a trainee
 */
public record AuthProxy(String header, List<IPAddress> trusted, boolean signsUp) {

  /** Reads the section {@code skew.auth-proxy}. */
  static AuthProxy of(Config section) {
    String header = section.getString("header").strip();
    if (!header.matches("[\\w-]*")) {
      throw new ConfigException.BadValue(
          "skew.auth-proxy.header", "expected a name such as X-Forwarded-Email, got " + header);
    }
    String addresses =
        section.getAnyRef("trusted") instanceof List
            ? String.join(",", section.getStringList("trusted"))
            : section.getString("trusted");
    List<IPAddress> trusted =
        Stream.of(addresses.split("[,\\s]", -1))
            .filter(each -> !each.isEmpty())
            .map(AuthProxy::range)
            .toList();
    if (!header.isEmpty() && trusted.isEmpty()) {
      throw new ConfigException.BadValue(
          "skew.auth-proxy.trusted",
          "anyone could send " + header + "; list the proxy's addresses in SKEW_TRUSTED_PROXIES");
    }
    return new AuthProxy(header, trusted, section.getBoolean("sign-up"));
  }

  private static IPAddress range(String text) {
    IPAddress address = new IPAddressString(text).getAddress();
    if (address == null) {
      throw new ConfigException.BadValue(
          "skew.auth-proxy.trusted",
          "expected an IP address or a range such as 10.0.0.0/24, got " + text);
    }
    return address.toPrefixBlock();
  }

  /** The name in the header, if the connection itself comes from a trusted address. */
  Optional<String> nameIn(HttpRequest request) {
    List<String> names =
        StreamSupport.stream(request.getHeaders().spliterator(), false)
            .filter(each -> each.name().equalsIgnoreCase(header) && !each.value().isBlank())
            .map(HttpHeader::value)
            .toList();
    Optional<InetAddress> peer =
        request.getAttribute(AttributeKeys.remoteAddress).flatMap(RemoteAddress::getAddress);
    if (names.isEmpty() || peer.filter(this::trusts).isEmpty()) {
      return Optional.empty();
    }
    if (names.size() > 1) {
      throw HttpProblem.badRequest(
          header + " occurs more than once; the proxy must replace the client's header");
    }
    return Optional.of(Identity.name(header, names.get(0)));
  }

  boolean trusts(InetAddress peer) {
    IPAddress address = new IPAddressNetwork.IPAddressGenerator().from(peer.getAddress());
    return trusted.stream().anyMatch(range -> range.contains(address));
  }
}
