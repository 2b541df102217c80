package dev.skew.system.postgres.psql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.shell.ShellAnswer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Connections and psql's own behavior. SHOW needs no SQL engine, so these are quick. */
class ConnectionTest {

  private final Terminal terminal;

  ConnectionTest() throws ScenarioException {
    terminal = new Terminal();
  }

  @AfterEach
  void close() {
    terminal.close();
  }

  private String failure(String line) {
    ShellAnswer answer = terminal.type(line + " -c 'SHOW port'");
    assertThat(answer.exitCode()).as(answer.text()).isEqualTo(2);
    return answer.err();
  }

  @Test
  void findsTheServerThatAConnectionStringAsksFor() {
    assertThat(
            terminal.sql(
                "'postgresql://monitor@postgres-1:5432,postgres-0/app?target_session_attrs=read-write'",
                "\\conninfo"))
        .isEqualTo(
            "You are connected to database \"app\" as user \"monitor\" on host \"postgres-0\" (address \"10.0.0.10\") at port \"5432\".");
    assertThat(
            terminal.sql(
                "\"host = nowhere,postgres-0,postgres-2 target_session_attrs='prefer-standby'\"",
                "SHOW in_hot_standby"))
        .isEqualTo("on");
    assertThat(failure("psql target_session_attrs=standby"))
        .contains("server is not in hot standby mode");
    assertThat(terminal.type("ssh postgres-1 \"sudo -u postgres psql -c '\\conninfo'\"").text())
        .contains("database \"postgres\" as user \"postgres\" via socket");
  }

  @Test
  void reportsBadParameters() {
    assertThat(failure("psql colour=red")).contains("invalid connection option \"colour\"");
    assertThat(failure("psql \"host='a\"")).contains("unterminated quoted string");
    assertThat(failure("psql -h a,b -p 1,2,3"))
        .contains("could not match 3 port numbers to 2 hosts");
    assertThat(failure("psql -h nowhere")).contains("could not translate host name \"nowhere\"");
    assertThat(failure("psql -U oncall")).contains("FATAL:  role \"oncall\" does not exist");
    assertThat(failure("psql shop")).contains("FATAL:  database \"shop\" does not exist");
  }

  @Test
  void reportsServersThatAreDownOrFull() {
    terminal.type(
        "chaos node pause --nodes postgres-2; ssh postgres-1 sudo systemctl stop patroni; sleep 2");
    assertThat(failure("psql -h postgres-1"))
        .contains("(10.0.0.11), port 5432 failed: Connection refused");
    assertThat(failure("PGCONNECT_TIMEOUT=2 psql -h postgres-2")).contains("timeout expired");
    assertThat(terminal.type("pg_isready -h postgres-1; echo $?").text())
        .isEqualTo("postgres-1:5432 - no response\n2\n");

    terminal.type("chaos postgres connection-leak --rate 50/s; sleep 3");
    assertThat(failure("psql -U app")).contains("remaining connection slots are reserved");
    assertThat(terminal.type("psql -Atc 'SHOW max_connections'; pg_isready -U app").text())
        .isEqualTo("40\npostgres-0:5432 - accepting connections\n");
  }

  @Test
  void exitsWithTheStatusOfTheRealPsql() {
    terminal.type("printf 'SHOW port;\\nSHOW nothing;\\nSHOW ssl' > a.sql");

    assertThat(terminal.type("psql -c 'SHOW nothing' -c 'SHOW port'").exitCode()).isZero();
    assertThat(terminal.type("psql -Atc 'SHOW nothing; SHOW port'"))
        .extracting(ShellAnswer::out, ShellAnswer::exitCode)
        .containsExactly("", 1);
    assertThat(terminal.type("psql -Atf a.sql"))
        .extracting(ShellAnswer::out, ShellAnswer::exitCode)
        .containsExactly("5432\noff\n", 0);
    ShellAnswer stopped = terminal.type("psql -At -v ON_ERROR_STOP=1 -f a.sql");
    assertThat(stopped.exitCode()).isEqualTo(3);
    assertThat(stopped.text()).startsWith("5432\npsql:a.sql:2: ERROR:").doesNotContain("off");
  }

  @Test
  void runsBackslashCommands() {
    assertThat(
            terminal
                .sql(
                    "SHOW port \\gset my_\n\\echo -- :my_port 'a  b'\n\\c - - postgres-1\nSHOW in_hot_standby \\gx\n\\q\nSHOW port;")
                .lines())
        .containsExactly(
            "-- 5432 a  b",
            "You are now connected to database \"app\" as user \"postgres\" on host \"postgres-1\" (address \"10.0.0.11\") at port \"5432\".",
            "in_hot_standby|on");
    assertThat(terminal.type("echo 'SHOW port \\watch 2' | timeout 5 psql -At").out())
        .isEqualTo("5432\n".repeat(3));
    assertThat(terminal.type("echo '\\i loop.sql' > loop.sql; psql -f loop.sql").err())
        .contains("nested too deeply");
    assertThat(terminal.sql("\\copy orders to x")).contains("not simulated");
  }

  @Test
  void administersPgBouncer() {
    String console = "-p 6432 pgbouncer";

    assertThat(
            terminal
                .sql(console, "SET default_pool_size = 7; PAUSE; PAUSE; SHOW SERVERS; SELECT 1;")
                .lines())
        .containsExactly(
            "SET default_pool_size=7",
            "PAUSE",
            "ERROR:  already suspended/paused",
            "ERROR:  invalid command 'SELECT 1;', use SHOW HELP;");
    assertThat(terminal.type("timeout 2 psql -p 6432 -c 'SHOW port'").exitCode()).isEqualTo(124);
    assertThat(terminal.sql(console, "SHOW POOLS; SHOW CLIENTS; SHOW CONFIG;"))
        .containsPattern("app\\|app\\|\\d+\\|[1-9]")
        .contains("C|app|app|waiting", "default_pool_size|7|20|yes");
    assertThat(terminal.sql(console, "RESUME; SHOW DATABASES; SHOW STATS; RECONNECT;"))
        .contains("RESUME", "app|127.0.0.1|5432|app||7|", "RECONNECT");
    assertThat(failure("psql -U app " + console)).contains("FATAL:  not allowed");
  }
}
