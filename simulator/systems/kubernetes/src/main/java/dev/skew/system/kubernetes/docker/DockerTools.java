package dev.skew.system.kubernetes.docker;

import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Toolbox;
import java.util.List;
import java.util.stream.Stream;

/** {@code docker} and {@code docker-compose}, which only a Compose project has. */
public final class DockerTools implements Toolbox {
  static final String USAGE =
      """
      Only in a system that was drafted from Compose. Each container has a machine of its own:
      the container PROJECT-api-1 runs on api-0, which is the name that alerts and metrics have.
      docker compose ps [-a] [-q] [--services] [--status exited] [--format json] [SERVICE...]
      docker compose logs [--tail N] [--since 5m] [--until 1m] [-t] [-f] [--index N] [SERVICE...]
      docker compose exec [--index N] [-u USER] [-e NAME=VALUE] SERVICE COMMAND    env, ps, psql ...
      docker compose restart|start|stop [SERVICE...]
      docker compose up -d [--force-recreate] [--no-deps] [SERVICE...]    start what has stopped
      docker compose kill [-s KILL|TERM|CONT] [SERVICE...]
      docker ps [-a] [-q] [--filter name=TEXT] [--format '{{.Names}} {{.Status}}']
      docker logs|exec|restart|start|stop|kill CONTAINER    with the same options

      There is no Compose file to edit, so these stand in:
      kubectl rollout history deployment/SERVICE            list the releases and changed variables
      kubectl rollout undo deployment/SERVICE               roll the last one back
      kubectl set env deployment/SERVICE NAME=VALUE         change a variable
      kubectl top pods                                      for docker stats
      """;

  @Override
  public boolean isInstalledIn(Hosts hosts) {
    return hosts.premises().compose().isPresent();
  }

  @Override
  public List<ToolSpec> tools() {
    return List.of(
        new ToolSpec(
            "docker",
            "inspect and restart the containers of your Compose project",
            USAGE,
            ToolSpec.EVERYWHERE,
            session -> call -> new Docker(session, call).run(),
            DockerTools::candidates),
        new ToolSpec(
            "docker-compose",
            "the same as docker compose",
            USAGE,
            ToolSpec.EVERYWHERE,
            session -> call -> new Docker(session, call.withWords(inCompose(call.words()))).run(),
            (session, before) -> candidates(session, inCompose(before))));
  }

  private static List<String> inCompose(List<String> words) {
    return Stream.concat(Stream.of("compose"), words.stream()).toList();
  }

  private static List<String> candidates(ToolSpec.Session session, List<String> before) {
    Front front = before.indexOf("compose") == 0 ? Front.COMPOSE : Front.ENGINE;
    List<Container> containers = Container.allOf(session.hosts());
    return before.stream()
        .flatMap(word -> Verb.named(word, front).stream())
        .findFirst()
        .map(
            verb ->
                Stream.concat(
                        verb.options(front).names().stream(),
                        containers.stream().map(front::nameOf))
                    .toList())
        .orElseGet(() -> Verb.labels(front));
  }
}
