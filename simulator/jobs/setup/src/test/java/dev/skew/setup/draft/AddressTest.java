package dev.skew.setup.draft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.init.Setting;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AddressTest {

  private static String found(String key, String value) {
    return Address.in(new Setting(key, value, Setting.Origin.VARIABLE)).stream()
        .filter(each -> !each.isLocal())
        .map(Address::plain)
        .collect(Collectors.joining(" "));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          CART         | cart:7070                                        | cart:7070
          DB_HOST      | DB.prod.svc.cluster.local.                       | db.prod.svc.cluster.local
          URL          | jdbc:postgresql://db:5432/shop?ssl=true          | db:5432
          URL          | mysql+pymysql://ann:p@s;s/w=rd@db/shop           | db
          URL          | mongodb://ann:secret@a:27017,b:27017/shop        | a:27017 b:27017
          BROKER_URL   | amqp://ann:secret@bus:5672//                     | bus:5672
          TARGET       | dns:///cart:80                                   | cart:80
          DSN          | ann:secret@tcp(db:3306)/shop                     | db:3306
          DB_CONNECTION_STRING | Host=db;Username=ann;Password=redis:6379 | db
          KAFKA_BROKERS | one,two                                         | one two
          args         | run --redis-host=cache -h db --port 80           | cache db
          config       | proxy_pass http://api:8080/v1;                   | api:8080
          """)
  void findsHostsInTheUsualForms(String key, String value, String hosts) {
    assertThat(found(key, value)).isEqualTo(hosts);
  }

  @ParameterizedTest
  @CsvSource({
    "POSTGRES_USER, postgres",
    "OTEL_SERVICE_NAME, cart",
    "IMAGE, redis:7",
    "ASPNETCORE_URLS, http://*:8080",
    "API_URL, http://localhost:8080",
    "CORS_ORIGIN, http://frontend:3000",
    "ADMIN_PASSWORD, admin:1234",
    "CONTACT, ann@example.com"
  })
  void otherValuesAreNoAddresses(String key, String value) {
    assertThat(found(key, value)).isEmpty();
  }
}
