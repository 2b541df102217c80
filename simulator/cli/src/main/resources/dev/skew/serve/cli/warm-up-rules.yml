# The rules that warm-up audits and maps.
groups:
  - name: web
    rules:
      - alert: RequestsFailing
        expr: |
          sum(rate(web_requests_total{job="web", status=~"5.."}[2m]))
            / sum(rate(web_requests_total{job="web"}[2m])) > 0.05
        for: 1m
        labels: { severity: critical }
        annotations: { summary: "{{ $value | humanizePercentage }} of the requests fail" }
      - alert: WebDown
        expr: up{job="web"} == 0
        labels: { severity: critical }
