# A sandbox as a data source. SKEW_URL is the server URL as seen from Grafana, SKEW_SANDBOX is
# the sandbox ID, and SKEW_TOKEN is a token for that sandbox.
apiVersion: 1
datasources:
  - name: Skew
    uid: skew
    type: prometheus
    access: proxy
    url: ${SKEW_URL}/api/sandboxes/${SKEW_SANDBOX}/prometheus
    isDefault: true
    jsonData:
      httpMethod: POST
      timeInterval: 15s
      httpHeaderName1: Authorization
    secureJsonData:
      httpHeaderValue1: Bearer ${SKEW_TOKEN}
