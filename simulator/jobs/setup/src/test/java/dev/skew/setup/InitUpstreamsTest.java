package dev.skew.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.scenario.SourceText;
import dev.skew.setup.source.Uploads;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The calls that an nginx configuration states, wherever a container gets it from. */
class InitUpstreamsTest {
  private static final String PASS = "server {\n  location / { proxy_pass http://api:8080; }\n}\n";

  private final InitRepository repository;

  InitUpstreamsTest(@TempDir Path directory) {
    repository = new InitRepository(directory);
  }

  private void compose(String keys) throws IOException {
    repository.write(
        "compose.yaml",
        """
        services:
          site: { ports: ["80:80"], %s }
          api: { image: example/api }
          auth: { image: example/auth }
        configs:
          routes: { file: site/site.conf }
        """
            .formatted(keys));
  }

  private List<String> passed() throws Exception {
    return repository.read().sources().stream().filter(each -> each.endsWith("_pass")).toList();
  }

  @Test
  void aWorkloadGetsTheConfigurationOfTheDockerfileOfItsName() throws Exception {
    InitRepository.Result result = InitRepository.sample("proxy-upstream").read();

    assertThat(result.sources()).contains("storefront:orders storefront/nginx.conf:6 proxy_pass");
    assertThat(result.unreached()).containsExactly("grader");
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      quoteCharacter = '`',
      textBlock =
          """
      location / { fastcgi_pass api:9000; }                                              => api
      location / { uwsgi_pass "api:3031"; }                                              => api
      location / { grpc_pass grpc://api:50051; } # proxy_pass http://auth;               => api
      location / { proxy_pass http://auth; } upstream auth { server api; }               => api
      upstream a { server api; server auth backup; } location / { proxy_pass http://a/; } => api
      upstream a { server api; } upstream b { server auth; } location / { proxy_pass http://a; } => api
      location / { set $u api; proxy_pass http://$u:80$request_uri; } location /a { set $u auth; } => api
      location / { set $u api; if ($arg_a) { set $u auth; } proxy_pass http://${u}; }    => api auth
      map $host $u { default api; ~^id auth; } location / { proxy_pass http://$u; }      => api auth
      location ~ "^/(a{2})" { proxy_pass http://${BACKEND}/$1; }                         => auth
      location / { proxy_pass http://unix:/run/api.sock; proxy_set_header Host auth:80; } =>
      """)
  void onlyTheServersThatGetRequestsAreCalled(String text, @Nullable String callees)
      throws Exception {
    compose("build: site, environment: [BACKEND=auth]");
    repository.write(
        "site/Dockerfile", "FROM nginx\nCOPY a.template /etc/nginx/templates/a.conf.template");
    repository.write("site/a.template", text);

    assertThat(passed().stream().map(each -> each.replaceAll("^site:| .*", "")))
        .containsExactlyElementsOf(callees == null ? List.of() : List.of(callees.split(" ")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
      image: nginx, volumes: ["./site/site.conf:/etc/nginx/conf.d/default.conf:ro"] | FROM nginx
      image: nginx, volumes: [{ source: ./site, target: /etc/nginx/conf.d }]        | FROM nginx
      image: nginx, configs: [{ source: routes, target: /etc/nginx/conf.d/a.conf }] | FROM nginx
      image: "registry.example/shop-site:2"                | FROM nginx;COPY site/site.conf /etc/nginx/conf.d/
      build: { context: ., dockerfile: site/Dockerfile }   | FROM nginx;WORKDIR /etc/nginx;ADD site/*.conf conf.d/
      build: ./site                                        | FROM nginx;copy --chown=1 ["site.conf","/tmp/x"]
      build: { context: site, args: { N: site } }          | FROM nginx;ARG N=old;COPY ${N}.conf /etc/nginx/conf.d
      build: { context: site, target: a }                  | FROM nginx AS a;COPY . /etc/nginx/conf.d;FROM node
      build: site                                          | FROM node AS a;FROM nginx;COPY --from=a /app/site.conf /etc/nginx/conf.d/
      """)
  void aConfigurationIsMountedOrCopied(String keys, String dockerfile) throws Exception {
    compose(keys);
    repository.write("site/Dockerfile", dockerfile.replace(';', '\n'));
    repository.write("site/site.conf", PASS);

    assertThat(passed()).containsExactly("site:api site/site.conf:2 proxy_pass");
  }

  @Test
  void onlyIncludedFilesCountAndAMountReplacesACopy() throws Exception {
    compose("build: site, volumes: ['./live.conf:/etc/nginx/parts/a.conf']");
    repository.write("site/Dockerfile", "FROM nginx\nCOPY conf /etc/nginx\n");
    repository.write("site/conf/nginx.conf", "http { include parts/*.conf; }");
    repository.write("site/conf/parts/a.conf", PASS.replace("api", "auth"));
    repository.write("site/conf/conf.d/unused.conf", PASS.replace("api", "auth"));
    repository.write("live.conf", PASS);

    assertThat(passed()).containsExactly("site:api live.conf:2 proxy_pass");
  }

  @Test
  void aConfigMapGivesTheLineInItsManifestAndEachRequestTakesOneUpstream() throws Exception {
    repository.write("servers.yaml", InitRepository.server("api") + InitRepository.server("auth"));
    repository.write(
        "site.yaml",
        """
        apiVersion: v1
        kind: ConfigMap
        metadata: { name: site }
        data:
          default.conf: |
            server {
              location / { proxy_pass http://api; }
              location /login { proxy_pass http://auth; }
            }
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: site }
        spec:
          template:
            spec:
              volumes: [{ name: v, configMap: { name: site } }]
              containers:
                - { name: c, image: example/site, volumeMounts: [{ name: v, mountPath: /etc/nginx/conf.d }] }
        """);

    assertThat(passed())
        .containsExactly("site:api site.yaml:7 proxy_pass", "site:auth site.yaml:8 proxy_pass");
    assertThat(repository.read().report().draft().scenario())
        .contains("from: site, to: auth, share: 50%");
  }

  @Test
  void anUpstreamWithAnUnknownVariableIsAskedAbout() throws Exception {
    compose("image: nginx, volumes: ['./a.conf:/etc/nginx/conf.d/a.conf']");
    repository.write("a.conf", PASS.replace("api:", "api-${COLOR}:"));

    assertThat(repository.read().notes())
        .contains("lack the variables in these upstreams: a.conf:2");
  }

  @Test
  void nothingOutsideTheRepositoryIsRead() throws Exception {
    repository.write("other/site.conf", PASS);
    repository.write(
        "shop/compose.yaml",
        """
        services:
          site: { image: nginx, volumes: ["../other:/etc/nginx/conf.d"] }
          api: { image: example/api }
        """);

    assertThat(repository.read(repository.path("shop")).sources())
        .noneMatch(each -> each.contains("proxy_pass"));
    assertThat(passed()).containsExactly("site:api other/site.conf:2 proxy_pass");
  }

  @Test
  void uploadsGiveTheSameCalls() throws Exception {
    Uploads files =
        new Uploads(
            List.of(
                new SourceText(
                    "shop/compose.yaml",
                    "services: { site: { build: site }, api: { image: example/api } }"),
                new SourceText("shop/site/Dockerfile", "FROM nginx\nCOPY conf/ /etc/nginx/conf.d/"),
                new SourceText("shop/site/conf/a.conf", PASS)));
    DraftRequest request =
        new DraftRequest(
            List.of(files),
            Optional.empty(),
            List.of(),
            List.of(),
            Optional.empty(),
            Optional.empty());

    assertThat(InitProject.text(DraftJob.run(request, InitRepository.BRIEF_RUN)))
        .contains("site:api  site/conf/a.conf:2 proxy_pass");
  }
}
