package dev.skew.serve.http.routing;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScrapeFormatTest {

  /** OM stands for the media type of OpenMetrics. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          */* | text/plain; version=0.0.4
          no type at all | text/plain; version=0.0.4
          OM;q=0 | text/plain; version=0.0.4
          text/plain,OM;q=0 | text/plain; version=0.0.4
          OM;q=0.2,text/plain;q=0.3 | text/plain; version=0.0.4
          text/plain;q=0.2,OM;q=0.3 | OM; version=1.0.0; escaping=underscores
          OM;version=1.0.0;escaping=dots | OM; version=1.0.0; escaping=dots
          OM;escaping=allow-utf8 | OM; version=1.0.0; escaping=allow-utf-8
          OM;escaping=unknown | OM; version=1.0.0; escaping=underscores
          OM;version=2.0.0;escaping=dots,OM;version=0.0.1;q=0.5 | OM; version=0.0.1
          text/plain;version=1.0.0;escaping=values | text/plain; version=1.0.0; escaping=values
          application/vnd.google.protobuf;q=0.6,OM;version=1.0.0;escaping=allow-utf-8;q=0.5,*/*;q=0.1 | OM; version=1.0.0; escaping=allow-utf-8
          """)
  void theSupportedProtocolOfTheHighestWeightIsSelected(String accept, String contentType) {
    HttpRequest request = HttpRequest.create().addHeader(HttpHeader.parse("Accept", full(accept)));

    assertThat(ScrapeFormat.acceptedBy(request).contentType().replace("; charset=utf-8", ""))
        .isEqualTo(full(contentType));
  }

  private static String full(String header) {
    return header.replace("OM", "application/openmetrics-text");
  }
}
