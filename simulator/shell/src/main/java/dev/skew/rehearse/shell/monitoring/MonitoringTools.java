package dev.skew.rehearse.shell.monitoring;

import dev.skew.rehearse.shell.HttpService;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Toolbox;
import java.util.List;

/** Tools that query endpoints, metrics and alerts. */
public final class MonitoringTools implements Toolbox {

  private static final ToolSpec CURL =
      ToolSpec.of(
          "curl",
          "request a site, a service, a status page or an API",
"""
curl [-sSfiIvkL] [-X METHOD] [-d DATA] [-m SECONDS] [-o FILE] [-w FORMAT] [--cacert FILE] URL...
curl -i https://HOST/PATH           through the ingress, as a user; also SERVICE:PORT and POD_IP:PORT
curl -so /dev/null -w '%{http_code} %{time_total}\\n' URL
curl https://status.PROVIDER.example    also /api/v2/status.json and /api/v2/incidents/unresolved.json
curl http://etcd-0:2379/health      also /version, /metrics and, from 3.5.12, /livez and /readyz
curl -s http://NODE:9100/metrics | grep PATTERN
curl -sG http://prometheus:9090/api/v1/query --data-urlencode 'query=up == 0'
curl -s http://alertmanager:9093/api/v2/alerts
""",
          Curl.OPTIONS,
          Curl::run);

  private static final ToolSpec AMTOOL =
      new ToolSpec(
          "amtool",
          "query alerts and manage silences",
"""
amtool alert query [-o simple|extended|json] [--silenced] [--inhibited] [MATCHER...]
amtool silence add MATCHER... --comment TEXT [--duration 1h] [--author NAME]
amtool silence query [--expired] [--quiet] [MATCHER...]
amtool silence expire ID...
amtool config routes show
amtool config routes test LABEL=VALUE...
""",
          ToolSpec.BASTION,
          session -> call -> Amtool.run(session, call));

  private static final ToolSpec PROMTOOL =
      new ToolSpec(
          "promtool",
          "query Prometheus",
"""
promtool query instant [--time TIME] [-o json] http://prometheus:9090 EXPR
promtool query range [--start TIME] [--end TIME] [--step 1m] http://prometheus:9090 EXPR
promtool query labels http://prometheus:9090 LABEL
""",
          ToolSpec.BASTION,
          session -> call -> Promtool.run(session, call));

  @Override
  public List<ToolSpec> tools() {
    return List.of(
        CURL,
        Wget.SPEC,
        AMTOOL,
        PROMTOOL,
        Traces.SPEC,
        new ToolSpec(
                "alerts",
                "list active alerts and sent notifications",
                "alerts\n",
                ToolSpec.BASTION,
                session -> call -> session.queries().alerts(call, session.alerts()))
            .withHelp(),
        new ToolSpec(
                "dashboard",
                "show the current values of a dashboard",
                "dashboard [NAME]\n",
                ToolSpec.BASTION,
                session -> session.queries()::dashboard)
            .withHelp(),
        new ToolSpec(
                "promql",
                "run an instant PromQL query",
                """
        promql 'max by (instance) (node_ntp_offset_seconds)'
        max by (instance) (...)                 the promql prefix is optional
        """,
                ToolSpec.BASTION,
                session -> session.queries()::promql)
            .withHelp(),
        new ToolSpec(
                "sql",
                "query logs and operational tables",
                """
        sql 'SHOW TABLES'
        SELECT ... ;                            the sql prefix is optional
        SHOW SLAVE STATUS\\G
        """,
                ToolSpec.BASTION,
                session -> session.queries()::sql)
            .withHelp());
  }

  @Override
  public List<HttpService> httpServices() {
    return List.of(new AlertmanagerPages());
  }
}
