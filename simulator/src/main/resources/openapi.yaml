openapi: 3.1.0
info:
  title: Skew over HTTP
  version: "1"
  license: { name: Apache-2.0, identifier: Apache-2.0 }
  description: |-
    A sandbox is a cluster in virtual time that several people watch and mend at once. Whoever makes
    one gets two tokens: the trainer sees the truth and decides what breaks, and whoever is on call
    sees what engineers would see, and does what they could do.

    Times are virtual seconds since the sandbox began, unless they are dates. What goes wrong comes as
    `application/problem+json` (RFC 9457) with a `detail` that says what would be right.
servers: [{ url: / }]

tags:
  - name: Sandboxes
    description: Made, moved in time, broken and mended.
  - name: Watching
    description: What engineers look at. Both roles get the same answers.
  - name: Alerts
    description: Who was paged, who takes it, and what nobody wants to hear.
  - name: Prometheus
    description: A sandbox as a data source of Grafana and promtool, and as a target of a real Prometheus.
  - name: History
    description: What has happened, to judge, to keep, and to have again.
  - name: Runbooks
    description: What to do, and how much of it is done.
  - name: Drills
    description: What people on call say, and what they have earned.
  - name: Sweeps
    description: One scenario over many seeds.
  - name: Team
    description: What a team knows of itself over time.
  - name: Server
    description: The server itself.

paths:
  /api/scenarios:
    get:
      tags: [Sandboxes]
      operationId: listScenarios
      summary: The scenarios that can be had by name
      security: [{ server: [] }]
      responses:
        "200":
          description: Their names, and what the files say of themselves.
          content:
            application/json:
              schema:
                type: object
                required: [scenarios]
                properties:
                  scenarios: { type: array, items: { $ref: "#/components/schemas/Scenario" } }
        "401": { $ref: "#/components/responses/Unauthorized" }
    post:
      tags: [Sandboxes]
      operationId: checkScenario
      summary: Say what is wrong with a scenario, or what it will do
      description: For editors, while somebody writes. Nothing runs.
      security: [{ server: [] }]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [text]
              properties:
                text: { type: string, description: The text of a scenario file. }
            examples:
              sound:
                summary: A scenario that could run
                value:
                  text: |
                    name: three-nodes
                    duration: 10m
                    topology: { nodes: [{ role: etcd, count: 3 }] }
                    timeline:
                      - { at: [1m, 2m], fault: chaos node crash --nodes leader, for: 30s }
                      - { at: 3m, every: 1m, fault: chaos network delay --time 100ms, for: 10s }
              broken:
                summary: One that could not
                value: { text: "name: three-nodes\nduration: long\n" }
      responses:
        "200":
          description: Every problem, or what the scenario consists of.
          content:
            application/json:
              schema:
                type: object
                required: [problems]
                properties:
                  problems:
                    type: array
                    items:
                      type: object
                      required: [line, column, field, message]
                      properties:
                        line: { type: integer, description: From 1. }
                        column: { type: integer, description: From 1. }
                        field: { type: string, description: "Empty for the file as a whole.", examples: ["timeline[2].fault"] }
                        message: { type: string, description: "What is wrong, and what would be right." }
                  outline: { $ref: "#/components/schemas/ScenarioOutline" }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "413": { $ref: "#/components/responses/TooLarge" }

  /api/scenarios/{name}:
    parameters:
      - name: name
        in: path
        required: true
        schema: { type: string }
        example: truth-crisis
    get:
      tags: [Sandboxes]
      operationId: readScenario
      summary: The file of a scenario, to begin one's own with
      security: [{ server: [] }]
      responses:
        "200":
          description: As its author wrote it.
          content: { application/yaml: { schema: { type: string } } }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/Unauthorized" }

  /api/scenario-schema:
    get:
      tags: [Sandboxes]
      operationId: scenarioSchema
      summary: What can stand in a scenario file, as a JSON Schema
      security: []
      responses:
        "200":
          description: Editors complete and explain fields with it.
          content: { application/schema+json: { schema: { type: object } } }

  /api/sandboxes:
    post:
      tags: [Sandboxes]
      operationId: createSandbox
      summary: Make a sandbox
      description: |-
        It lives from now on, also when the server is killed and started again. The two tokens are in this
        answer and nowhere else: the server keeps hashes of them.
      security: [{ server: [] }]
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/SandboxOrder" }
            examples:
              named:
                summary: A shipped scenario, ten times as fast as life
                value: { scenario: truth-crisis, seed: 42, speed: 10 }
              drill:
                summary: A drill, which waits for its trainer
                value: { scenario: truth-crisis, drill: true, speed: 0 }
              own:
                summary: A scenario of your own
                value:
                  scenario:
                    name: three-nodes
                    duration: 10m
                    topology: { nodes: [{ role: etcd, count: 3 }] }
                  speed: 0
      responses:
        "201":
          description: It lives.
          headers:
            Location: { description: Where it is., schema: { type: string } }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Founded" }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "409": { $ref: "#/components/responses/Conflict" }
        "413": { $ref: "#/components/responses/TooLarge" }
    get:
      tags: [Sandboxes]
      operationId: listSandboxes
      summary: All sandboxes
      description: Drills do not say what they are about.
      security: [{ server: [] }]
      responses:
        "200":
          description: In the order in which they were made.
          content:
            application/json:
              schema:
                type: object
                required: [sandboxes]
                properties:
                  sandboxes:
                    type: array
                    items:
                      type: object
                      required: [id, drill, created]
                      properties:
                        id: { $ref: "#/components/schemas/Id" }
                        scenario: { type: string, description: Not told of drills. }
                        drill: { type: boolean }
                        created: { type: string, format: date-time }
                        unreadable:
                          type: string
                          description: Why the server cannot open it. It can still be deleted.
        "401": { $ref: "#/components/responses/Unauthorized" }

  /api/sandboxes/{id}:
    parameters: [{ $ref: "#/components/parameters/id" }]
    get:
      tags: [Sandboxes]
      operationId: showSandbox
      summary: Where a sandbox stands
      security: [{ trainer: [] }, { onCall: [] }]
      responses:
        "200":
          description: Its time, and for the trainer what it is made from.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Sandbox" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "409": { $ref: "#/components/responses/Conflict" }
        "404": { $ref: "#/components/responses/NotFound" }
    delete:
      tags: [Sandboxes]
      operationId: deleteSandbox
      summary: End a sandbox for good
      security: [{ trainer: [] }]
      responses:
        "204": { description: It is gone. }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/Forbidden" }
        "404": { $ref: "#/components/responses/NotFound" }

  /api/sandboxes/{id}/clock:
    parameters: [{ $ref: "#/components/parameters/id" }]
    post:
      tags: [Sandboxes]
      operationId: setClock
      summary: Say how time passes
      security: [{ trainer: [] }]
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/ClockOrder" }
            examples:
              speed: { summary: Ten virtual seconds a second, value: { speed: 10 } }
              step: { summary: Go on for ten seconds and wait, value: { action: step, by: 10s } }
              run-until:
                summary: As fast as possible to the fifth minute
                value: { action: run-until, until: 5m }
              resume: { summary: Go on as before, value: { action: resume } }
              pause: { summary: Stand still, value: { action: pause } }
      responses:
        "200":
          description: How it passes now.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Time" }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/Forbidden" }
        "409": { $ref: "#/components/responses/Conflict" }
        "404": { $ref: "#/components/responses/NotFound" }

  /api/sandboxes/{id}/commands:
    parameters: [{ $ref: "#/components/parameters/id" }]
    post:
      tags: [Sandboxes]
      operationId: command
      summary: Break something, or mend it
      description: |-
        The commands are those of a scenario's timeline. Whoever is on call may do what operators do, and break nothing.

        The answer comes after the command was stored. Without an answer nobody knows whether it was done:
        send it again under the same `id`, and it is done once.
      security: [{ trainer: [] }, { onCall: [] }]
      parameters:
        - name: Idempotency-Key
          in: header
          description: The command's `id`, for programs that have such a header.
          schema: { type: string }
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/CommandOrder" }
            examples:
              break:
                summary: Cut two fifths of the nodes off, by the trainer
                value: { command: chaos network partition --nodes 40%, id: first-partition }
      responses:
        "200":
          description: It was given, and this came of it at once.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Done" }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/Forbidden" }
        "404": { $ref: "#/components/responses/NotFound" }
        "409": { $ref: "#/components/responses/Conflict" }
        "429": { $ref: "#/components/responses/TooMany" }

  /api/sandboxes/{id}/shell:
    parameters: [{ $ref: "#/components/parameters/id" }]
    post:
      tags: [Sandboxes]
      operationId: typeLine
      summary: Type a line into the shell of whoever is on call
      description: |-
        The tools of the trade on the sandbox's cluster: etcdctl, kubectl, ntpq, mysql and others; `help`
        lists them. Nothing is executed on the server. A line that waits, waits for the sandbox's time.
      security: [{ trainer: [] }, { onCall: [] }]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [line]
              properties:
                line: { type: string }
                session: { type: string, description: Whose variables and place the line has. }
            examples:
              status:
                summary: Who leads
                value: { line: etcdctl endpoint status --cluster -w table, session: ada }
      responses:
        "200":
          description: What it printed.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Printed" }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "404": { $ref: "#/components/responses/NotFound" }
    get:
      tags: [Sandboxes]
      operationId: openShell
      summary: The same as a conversation over a WebSocket
      description: |-
        Each text frame is a line; each answer is a frame with the object that a POST gets. The connection
        ends after `exit`.
      security: [{ trainer: [] }, { onCall: [] }]
      responses:
        "101": { description: The conversation begins. }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "404": { $ref: "#/components/responses/NotFound" }
        "426": { description: The request was no WebSocket's. }

  /api/sandboxes/{id}/events:
    parameters: [{ $ref: "#/components/parameters/id" }]
    get:
      tags: [Watching]
      operationId: followEvents
      summary: What happens, as it happens
      description: |-
        Server-sent events from the first one on: `log` for a line that a server, a service or a tool
        wrote, and for the trainer `fault` for what breaks and ends. A stream that was cut goes on after the
        `id` that came last. `gap` says that older events are gone.
      security: [{ trainer: [] }, { onCall: [] }]
      parameters:
        - name: Last-Event-ID
          in: header
          description: The last event that you have; browsers send it by themselves.
          schema: { type: string, examples: ["17"] }
        - name: after
          in: query
          description: The same, for whom a header is inconvenient.
          schema: { type: string, examples: ["17"] }
      responses:
        "200":
          description: A stream that ends with the sandbox.
          content:
            text/event-stream:
              schema: { type: string }
              example: |
                id: 17
                event: log
                data: {"at":1.2,"timestamp":"2026-11-01T09:00:01.2Z","node":"etcd-0","level":"info",...}
        "204": { description: The run is over and you have heard everything. }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "404": { $ref: "#/components/responses/NotFound" }
        "429": { $ref: "#/components/responses/TooMany" }

  /api/sandboxes/{id}/map:
    parameters: [{ $ref: "#/components/parameters/id" }]
    get:
      tags: [Watching]
      operationId: showMap
      summary: Every machine, and what it says of itself
      description: |-
        As somebody finds it who logs in on each and asks. What was is remembered for each second, and of
        long runs for every few.
      security: [{ trainer: [] }, { onCall: [] }]
      parameters:
        - name: at
          in: query
          description: An instant before now, in virtual seconds.
          schema: { type: number, minimum: 0 }
      responses:
        "200":
          description: The machines in their order.
          content:
            application/json:
              schema:
                type: object
                required: [virtualSeconds, nodes]
                properties:
                  virtualSeconds: { $ref: "#/components/schemas/Seconds" }
                  nodes: { type: array, items: { $ref: "#/components/schemas/Machine" } }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "404": { $ref: "#/components/responses/NotFound" }

  /api/sandboxes/{id}/network:
    parameters: [{ $ref: "#/components/parameters/id" }]
    get:
      tags: [Watching]
      operationId: watchNetwork
      summary: What passes between machines, and what does not
      description: |-
        The links that faults touch, and the last thousand messages that arrived. `at` a second of the past only
        the links. Between two seconds of it, `from` and `to`, all messages: the history is lived through once
        more for that.
      security: [{ trainer: [] }]
      parameters:
        - name: after
          in: query
          description: Only messages that arrived after this second.
          schema: { type: number, minimum: 0 }
        - name: at
          in: query
          description: A second of the past, instead of now.
          schema: { type: number, minimum: 0 }
        - name: from
          in: query
          description: The first second of the past, with `to`.
          schema: { type: number, minimum: 0 }
        - name: to
          in: query
          description: The last second of the past, at most 10 after `from`.
          schema: { type: number, minimum: 0 }
      responses:
        "200":
          description: Links as they are now, or were then, and messages in the order of their arrival.
          content:
            application/json:
              schema:
                type: object
                required: [virtualSeconds, links, messages, lost, writes]
                properties:
                  virtualSeconds: { $ref: "#/components/schemas/Seconds" }
                  links:
                    type: array
                    items:
                      type: object
                      required: [from, to, cut, delaySeconds, lossRatio]
                      properties:
                        from: { type: string }
                        to: { type: string }
                        cut: { type: boolean, description: Whether nothing passes. }
                        delaySeconds: { type: number, description: "What faults add, on average." }
                        lossRatio: { type: number, description: What faults lose. }
                  messages:
                    type: array
                    items:
                      type: object
                      required: [from, to, channel, kind, sent, arrived]
                      properties:
                        from: { type: string }
                        to: { type: string }
                        channel: { type: string, examples: [raft-append] }
                        kind: { type: string, examples: [append-entries] }
                        sent: { $ref: "#/components/schemas/Seconds" }
                        arrived: { $ref: "#/components/schemas/Seconds" }
                  lost:
                    type: array
                    description: "Messages of the past that never arrived; none without `from` and `to`."
                    items:
                      type: object
                      required: [from, to, channel, kind, at, reason]
                      properties:
                        from: { type: string }
                        to: { type: string }
                        channel: { type: string }
                        kind: { type: string }
                        at: { type: number, description: When it was given up. }
                        reason: { type: string, examples: [partitioned] }
                  writes:
                    type: array
                    description: The latest write of each machine that had others keep copies of one.
                    items: { $ref: "#/components/schemas/WriteStory" }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/Forbidden" }
        "404": { $ref: "#/components/responses/NotFound" }

  /api/sandboxes/{id}/timeline:
    parameters: [{ $ref: "#/components/parameters/id" }]
    get:
      tags: [Watching]
      operationId: showTimeline
      summary: The whole run at a glance
      description: |-
        Where to look: how much was logged, who led, which machines did not run, what people did and said.
        Alerts and pages have a route of their own.
      security: [{ trainer: [] }, { onCall: [] }]
      responses:
        "200":
          description: From the start until now. Of phases and landmarks, the latest 2,000.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Timeline" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "404": { $ref: "#/components/responses/NotFound" }

  /api/sandboxes/{id}/log:
    parameters: [{ $ref: "#/components/parameters/id" }]
    get:
      tags: [Watching]
      operationId: readLog
      summary: The lines of the log around an instant
      description: Of long runs the latest 65,536 events are kept.
      security: [{ trainer: [] }, { onCall: [] }]
      parameters:
        - name: at
          in: query
          description: In virtual seconds; now unless given.
          schema: { type: number, minimum: 0 }
        - name: level
          in: query
          description: No line of a lower level.
          schema: { type: string, enum: [debug, info, warn, error], default: info }
      responses:
        "200":
          description: The last 200 lines up to then, and the first 50 after it, in the order of time.
          content:
            application/json:
              schema:
                type: object
                required: [virtualSeconds, lines]
                properties:
                  virtualSeconds: { $ref: "#/components/schemas/Seconds" }
                  lines:
                    type: array
                    items:
                      type: object
                      required: [id, at, timestamp, node, level, component, kind, message, fields]
                      properties:
                        id: { type: string, description: As in the stream of events. }
                        at: { $ref: "#/components/schemas/Seconds" }
                        timestamp: { type: string, description: By the clock of whoever wrote it. }
                        node: { type: string }
                        level: { enum: [debug, info, warn, error] }
                        component: { type: string }
                        kind: { type: string }
                        message: { type: string }
                        fields: { type: object }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "404": { $ref: "#/components/responses/NotFound" }

  /api/sandboxes/{id}/faults:
    parameters: [{ $ref: "#/components/parameters/id" }]
    get:
      tags: [Watching]
      operationId: listFaults
      summary: What was broken, and how long
      security: [{ trainer: [] }]
      responses:
        "200":
          description: In the order of their beginnings; the latest 2,000.
          content:
            application/json:
              schema:
                type: object
                required: [virtualSeconds, faults]
                properties:
                  virtualSeconds: { $ref: "#/components/schemas/Seconds" }
                  faults:
                    type: array
                    items:
                      type: object
                      required: [entry, command, nodes, from, to]
                      properties:
                        entry: { type: string, description: "Its name in the scenario, or a command's id." }
                        command: { type: string }
                        nodes: { type: array, items: { type: string } }
                        from: { $ref: "#/components/schemas/Seconds" }
                        to: { $ref: "#/components/schemas/Moment" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/Forbidden" }
        "404": { $ref: "#/components/responses/NotFound" }

  /api/sandboxes/{id}/dashboards:
    parameters: [{ $ref: "#/components/parameters/id" }]
    get:
      tags: [Watching]
      operationId: listDashboards
      summary: The dashboards that there are
      security: [{ trainer: [] }, { onCall: [] }]
      responses:
        "200":
          description: Their names and titles.
          content:
            application/json:
              schema:
                type: object
                required: [dashboards]
                properties:
                  dashboards:
                    type: array
                    items:
                      type: object
                      required: [name, title]
                      properties:
                        name: { type: string, examples: [truth-health] }
                        title: { type: string }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "404": { $ref: "#/components/responses/NotFound" }

  /api/sandboxes/{id}/dashboards/{name}:
    parameters:
      - $ref: "#/components/parameters/id"
      - { name: name, in: path, required: true, schema: { type: string }, example: truth-health }
    get:
      tags: [Watching]
      operationId: showDashboard
      summary: A dashboard as it is now, or was
      security: [{ trainer: [] }, { onCall: [] }]
      parameters:
        - name: at
          in: query
          description: An instant before now, in virtual seconds.
          schema: { type: number, minimum: 0 }
      responses:
        "200":
          description: Figures in base units, each with the query behind it.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Dashboard" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "404": { $ref: "#/components/responses/NotFound" }

  /api/sandboxes/{id}/sql:
    parameters: [{ $ref: "#/components/parameters/id" }]
    post:
      tags: [Watching]
      operationId: sql
      summary: Ask in SQL what operators have on record
      description: "`SHOW TABLES` lists what there is. Nothing can be changed."
      security: [{ trainer: [] }, { onCall: [] }]
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/Question" }
            examples:
              clocks:
                summary: Whose clock is wrong?
                value:
                  query: SELECT node_id, max(abs(offset_ms)) AS worst FROM ntp_metrics GROUP BY node_id
              values:
                summary: With a value for each question mark
                value: { query: "SELECT count(*) FROM events WHERE level = ?", values: [warn] }
      responses:
        "200":
          description: At most 10,000 rows.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Rows" }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "404": { $ref: "#/components/responses/NotFound" }

  /api/sandboxes/{id}/alerts:
    parameters: [{ $ref: "#/components/parameters/id" }]
    get:
      tags: [Alerts]
      operationId: listAlerts
      summary: Alerts and pages so far
      security: [{ trainer: [] }, { onCall: [] }]
      responses:
        "200":
          description: Each time that a rule was true, and who was told.
          content:
            application/json:
              schema:
                type: object
                required: [virtualSeconds, alerts, pages, acknowledged, silences]
                properties:
                  virtualSeconds: { $ref: "#/components/schemas/Seconds" }
                  alerts: { type: array, items: { $ref: "#/components/schemas/Alert" } }
                  pages: { type: array, items: { $ref: "#/components/schemas/Page" } }
                  acknowledged: { $ref: "#/components/schemas/Acknowledged" }
                  silences: { type: array, items: { $ref: "#/components/schemas/Silence" } }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "404": { $ref: "#/components/responses/NotFound" }

  /api/sandboxes/{id}/alerts/{fingerprint}/acknowledge:
    parameters:
      - $ref: "#/components/parameters/id"
      - name: fingerprint
        in: path
        required: true
        description: As an Alertmanager names an alert; it stands in the list of alerts.
        schema: { type: string }
        example: 360ba6a6b74e07a6
    post:
      tags: [Alerts]
      operationId: acknowledgeAlert
      summary: Take an alert
      description: The first to say so has it.
      security: [{ trainer: [] }, { onCall: [] }]
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                by: { type: string, description: Your name. }
            examples:
              ada: { value: { by: ada } }
      responses:
        "200":
          description: Who has which alert.
          content:
            application/json:
              schema:
                type: object
                required: [acknowledged]
                properties:
                  acknowledged: { $ref: "#/components/schemas/Acknowledged" }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "404": { $ref: "#/components/responses/NotFound" }

  /api/sandboxes/{id}/silences:
    parameters: [{ $ref: "#/components/parameters/id" }]
    get:
      tags: [Alerts]
      operationId: listSilences
      summary: Silences, also those that are over
      security: [{ trainer: [] }, { onCall: [] }]
      responses:
        "200": { $ref: "#/components/responses/Silences" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "404": { $ref: "#/components/responses/NotFound" }
    post:
      tags: [Alerts]
      operationId: silence
      summary: Let nobody be paged for some alerts
      description: |-
        From now on, for an hour of virtual time unless told. Matchers that also take alerts without any
        of the labels are refused, as an Alertmanager does.
      security: [{ trainer: [] }, { onCall: [] }]
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/SilenceOrder" }
            examples:
              warnings:
                summary: No warnings for ten minutes
                value:
                  matchers: [{ name: severity, value: warn }]
                  duration: 10m
                  createdBy: ada
                  comment: known, and being worked on
      responses:
        "200": { $ref: "#/components/responses/Silences" }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "404": { $ref: "#/components/responses/NotFound" }

  /api/sandboxes/{id}/silences/{silence}:
    parameters:
      - $ref: "#/components/parameters/id"
      - name: silence
        in: path
        required: true
        schema: { type: string }
        example: e4b4235d-88fb-4dd2-a396-44651c280713
    delete:
      tags: [Alerts]
      operationId: endSilence
      summary: End a silence now
      security: [{ trainer: [] }, { onCall: [] }]
      responses:
        "200": { $ref: "#/components/responses/Silences" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "404": { $ref: "#/components/responses/NotFound" }

  /api/sandboxes/{id}/metrics:
    parameters: [{ $ref: "#/components/parameters/id" }]
    get:
      tags: [Prometheus]
      operationId: scrapeSandbox
      summary: All targets on one page, to be scraped
      description: As text 0.0.4, or as OpenMetrics for whoever accepts it. A scraper needs `honor_labels`.
      security: [{ trainer: [] }, { onCall: [] }]
      responses:
        "200": { $ref: "#/components/responses/Exposition" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "404": { $ref: "#/components/responses/NotFound" }

  /api/sandboxes/{id}/prometheus/api/v1/{path}:
    parameters:
      - $ref: "#/components/parameters/id"
      - $ref: "#/components/parameters/prometheusPath"
      - $ref: "#/components/parameters/query"
    get:
      tags: [Prometheus]
      operationId: prometheus
      summary: Prometheus's own interface, by the clock outside
      description: |-
        `query`, `query_range`, `series`, `labels`, `label/NAME/values`, `metadata`, `rules`, `alerts`,
        `targets`, `format_query`, `query_exemplars` and `status/buildinfo`, as
        [Prometheus documents them](https://prometheus.io/docs/prometheus/latest/querying/api/).

        Now is now: dates outside stand for those of the sandbox, whatever its speed, so that dashboards
        work as they are. Errors have Prometheus's form.
      security: [{ trainer: [] }, { onCall: [] }]
      responses: &prometheus
        "200": { $ref: "#/components/responses/PrometheusData" }
        "400": { $ref: "#/components/responses/PrometheusError" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "404": { $ref: "#/components/responses/NotFound" }
        "422": { $ref: "#/components/responses/PrometheusError" }
    post:
      tags: [Prometheus]
      operationId: prometheusForm
      summary: The same with a form, for long queries
      security: [{ trainer: [] }, { onCall: [] }]
      requestBody: &form
        content:
          application/x-www-form-urlencoded:
            schema:
              type: object
              properties:
                query: { type: string }
            examples:
              up: { value: { query: sum by (job) (up) } }
      responses: *prometheus

  /api/sandboxes/{id}/prometheus-virtual/api/v1/{path}:
    parameters:
      - $ref: "#/components/parameters/id"
      - $ref: "#/components/parameters/prometheusPath"
      - $ref: "#/components/parameters/query"
    get:
      tags: [Prometheus]
      operationId: prometheusVirtual
      summary: Prometheus's own interface, by the sandbox's clock
      description: For programs that ask about instants of the run, such as `time=2026-11-01T09:02:00Z`.
      security: [{ trainer: [] }, { onCall: [] }]
      responses: *prometheus
    post:
      tags: [Prometheus]
      operationId: prometheusVirtualForm
      summary: The same with a form
      security: [{ trainer: [] }, { onCall: [] }]
      requestBody: *form
      responses: *prometheus

  /api/sandboxes/{id}/runbooks:
    parameters: [{ $ref: "#/components/parameters/id" }]
    get:
      tags: [Runbooks]
      operationId: listRunbooks
      summary: The runbooks, and to which of them alerts point
      security: [{ trainer: [] }, { onCall: [] }]
      responses:
        "200":
          description: All of them.
          content:
            application/json:
              schema:
                type: object
                required: [runbooks]
                properties:
                  runbooks: { type: array, items: { $ref: "#/components/schemas/Runbook" } }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "404": { $ref: "#/components/responses/NotFound" }

  /api/sandboxes/{id}/runbooks/{name}:
    parameters:
      - $ref: "#/components/parameters/id"
      - { name: name, in: path, required: true, schema: { type: string }, example: split-brain }
    get:
      tags: [Runbooks]
      operationId: showRunbook
      summary: A runbook as a checklist
      description: Steps tick themselves by what somebody on call could see.
      security: [{ trainer: [] }, { onCall: [] }]
      responses:
        "200": &checklist
          description: How far people are with it.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Checklist" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "404": { $ref: "#/components/responses/NotFound" }

  /api/sandboxes/{id}/runbooks/{name}/steps/{step}:
    parameters:
      - $ref: "#/components/parameters/id"
      - { name: name, in: path, required: true, schema: { type: string }, example: split-brain }
      - { name: step, in: path, required: true, schema: { type: integer, minimum: 0 }, example: 10 }
    post:
      tags: [Runbooks]
      operationId: tickStep
      summary: Tick a step by hand
      description: Steps count from 1. Step 0 begins anew, with none ticked.
      security: [{ trainer: [] }, { onCall: [] }]
      responses:
        "200": *checklist
        "401": { $ref: "#/components/responses/Unauthorized" }
        "404": { $ref: "#/components/responses/NotFound" }

  /api/sandboxes/{id}/drill:
    parameters: [{ $ref: "#/components/parameters/id" }]
    get:
      tags: [Drills]
      operationId: showSaid
      summary: What people on call have said, and which hints they got
      description: All who are on call see the same. What is right comes out with the score.
      security: [{ trainer: [] }, { onCall: [] }]
      responses:
        "200":
          description: In the order in which it was said.
          content:
            application/json:
              schema:
                type: object
                required: [claims, hints]
                properties:
                  claims:
                    type: array
                    items:
                      type: object
                      required: [at, who, claim]
                      properties:
                        at: { $ref: "#/components/schemas/Seconds" }
                        who: { type: string }
                        claim: { type: string }
                  hints:
                    type: array
                    items:
                      type: object
                      required: [at, who, level, hint]
                      properties:
                        at: { $ref: "#/components/schemas/Seconds" }
                        who: { type: string }
                        level: { type: integer }
                        hint: { type: string }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "404": { $ref: "#/components/responses/NotFound" }

  /api/sandboxes/{id}/drill/claim:
    parameters: [{ $ref: "#/components/parameters/id" }]
    post:
      tags: [Drills]
      operationId: claim
      summary: Say what is wrong, and where
      description: |-
        Detection is the first claim that is right. Whether it is comes out with the score. `nothing` says
        that all is well.
      security: [{ trainer: [] }, { onCall: [] }]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [claim]
              properties:
                who: { type: string }
                claim: { type: string }
            examples:
              partition:
                summary: Two members are cut off
                value: { who: ada, claim: "partition etcd-0,etcd-1" }
      responses:
        "200":
          description: It was heard.
          content:
            application/json:
              schema:
                type: object
                required: [who, at, claim]
                properties:
                  who: { type: string }
                  at: { $ref: "#/components/schemas/Seconds" }
                  claim: { type: string }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "404": { $ref: "#/components/responses/NotFound" }
        "409": { $ref: "#/components/responses/Conflict" }

  /api/sandboxes/{id}/drill/hint:
    parameters: [{ $ref: "#/components/parameters/id" }]
    post:
      tags: [Drills]
      operationId: hint
      summary: Ask for a hint, which costs
      description: First where to look, then what it is, then which nodes; each about the oldest fault that nobody has found.
      security: [{ trainer: [] }, { onCall: [] }]
      requestBody:
        content:
          application/json:
            schema: { type: object, properties: { who: { type: string } } }
            examples:
              ada:
                summary: Ada does not know what to do next
                value: { who: ada }
      responses:
        "200":
          description: The hint; level 0 where there is nothing to be told.
          content:
            application/json:
              schema:
                type: object
                required: [level, hint]
                properties:
                  level: { type: integer }
                  hint: { type: string }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "404": { $ref: "#/components/responses/NotFound" }
        "409": { $ref: "#/components/responses/Conflict" }

  /api/sandboxes/{id}/drill/score:
    parameters: [{ $ref: "#/components/parameters/id" }]
    get:
      tags: [Drills]
      operationId: score
      summary: Medals, with the reason for each
      description: |-
        The same history is lived through once more, which takes a while. Trainers can ask at any time, all others when
        the drill is over.
      security: [{ trainer: [] }, { onCall: [] }]
      responses:
        "200":
          description: The score so far.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Score" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/Forbidden" }
        "404": { $ref: "#/components/responses/NotFound" }

  /api/sandboxes/{id}/drill/report:
    parameters: [{ $ref: "#/components/parameters/id" }]
    get:
      tags: [Drills]
      operationId: afterAction
      summary: What is read after a drill
      description: |-
        One timeline, the medals with their reasons, what could be seen first, and what each act was worth.
        For that the drill is lived through once more without each act. `Accept` chooses between a page, Markdown and JSON.
        Trainers can ask at any time, all others when the drill is over.
      security: [{ trainer: [] }, { onCall: [] }]
      responses:
        "200":
          description: A page that needs nothing from elsewhere.
          content:
            text/html:
              schema: { type: string }
            text/markdown:
              schema: { type: string }
            application/json:
              schema: { $ref: "#/components/schemas/Score" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/Forbidden" }
        "404": { $ref: "#/components/responses/NotFound" }

  /api/sandboxes/{id}/report:
    parameters: [{ $ref: "#/components/parameters/id" }]
    get:
      tags: [History]
      operationId: report
      summary: The verdict so far
      description: The same history is lived through once more, which takes a while; the sandbox goes on.
      security: [{ trainer: [] }]
      parameters:
        - name: format
          in: query
          schema: { type: string, enum: [json, junit, openmetrics], default: json }
      responses:
        "200":
          description: What the scenario expects and whether it came true, or all telemetry.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Report" }
            application/xml:
              schema: { type: string }
            application/openmetrics-text:
              schema: { type: string }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/Forbidden" }
        "404": { $ref: "#/components/responses/NotFound" }

  /api/sandboxes/{id}/recording:
    parameters: [{ $ref: "#/components/parameters/id" }]
    get:
      tags: [History]
      operationId: downloadRecording
      summary: Everything that is needed to have the same history again
      description: "`skew replay` reads it, and so does this server."
      security: [{ trainer: [] }]
      responses:
        "200":
          description: A JSON object a line.
          content:
            application/x-ndjson:
              schema: { type: string }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/Forbidden" }
        "404": { $ref: "#/components/responses/NotFound" }

  /api/sandboxes/{id}/forks:
    parameters: [{ $ref: "#/components/parameters/id" }]
    get:
      tags: [History]
      operationId: listActs
      summary: What another future can do without
      security: [{ trainer: [] }]
      responses:
        "200":
          description: "What the scenario and people do, in the order of time; what is still to come is among it."
          content:
            application/json:
              schema:
                type: object
                required: [acts, compared]
                properties:
                  acts: { type: array, items: { $ref: "#/components/schemas/Act" } }
                  compared:
                    type: [number, "null"]
                    description: |-
                      How much has been lived through of two futures that this server compares now, from 0 to 1;
                      null where it compares none.
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/Forbidden" }
        "404": { $ref: "#/components/responses/NotFound" }
    post:
      tags: [History]
      operationId: fork
      summary: Try another future
      description: |-
        Makes a sandbox with the same past up to an instant, and waits there. What is added or left out
        afterwards makes the difference; both futures are lived through to their end and compared, unless
        `compare` is false. Without a difference there is nothing to compare.
      security: [{ trainer: [] }]
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/ForkOrder" }
            examples:
              heal:
                summary: What if somebody had mended the network after 20 seconds?
                value: { at: 20s, with: [{ command: chaos network heal }] }
      responses:
        "201":
          description: The new sandbox, and what tells the two futures apart.
          headers:
            Location: { description: Where it is., schema: { type: string } }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Forked" }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/Forbidden" }
        "404": { $ref: "#/components/responses/NotFound" }
        "409": { $ref: "#/components/responses/Conflict" }

  /api/recordings:
    post:
      tags: [History]
      operationId: uploadRecording
      summary: Live through a recording as a new sandbox
      description: |-
        From the beginning, with every command at its instant. Send the file as it is, with
        `curl --data-binary @FILE`.
      security: [{ server: [] }]
      parameters:
        - name: speed
          in: query
          description: Virtual seconds a second; 0 begins with a paused one.
          schema: { type: number, minimum: 0, maximum: 1000000, default: 1 }
        - name: rush
          in: query
          description: Whether to go as fast as possible to where the recording ends, and to wait there.
          schema: { type: boolean, default: false }
      requestBody:
        required: true
        content:
          application/x-ndjson:
            schema: { type: string }
      responses:
        "201":
          description: It lives.
          headers:
            Location: { description: Where it is., schema: { type: string } }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Founded" }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "409": { $ref: "#/components/responses/Conflict" }
        "413": { $ref: "#/components/responses/TooLarge" }

  /api/sweeps:
    post:
      tags: [Sweeps]
      operationId: beginSweep
      summary: Run a scenario over many seeds
      description: |-
        Every server of a cluster takes part, beside its sandboxes. The result is stored for 90 days.
      security: [{ server: [] }]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [scenario, lastSeed]
              properties:
                scenario:
                  description: A name, the text of a scenario file, or the same as an object.
                  type: [string, object]
                model: { type: integer, description: "Overrides the model version of the scenario." }
                firstSeed: { type: integer, default: 1 }
                lastSeed: { type: integer }
            examples:
              two:
                summary: Two seeds
                value: { scenario: calibration/loss-none, lastSeed: 2 }
      responses:
        "201":
          description: It begins.
          headers:
            Location: { description: Where it is., schema: { type: string } }
          content:
            application/json:
              schema: { type: object, required: [id], properties: { id: { type: string } } }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "503": { $ref: "#/components/responses/Unavailable" }

  /api/sweeps/{sweep}:
    parameters: [{ $ref: "#/components/parameters/sweep" }]
    get:
      tags: [Sweeps]
      operationId: showSweep
      summary: How far it is
      security: [{ server: [] }]
      responses:
        "200": { $ref: "#/components/responses/Sweep" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "404": { $ref: "#/components/responses/NotFound" }
        "410": { $ref: "#/components/responses/Interrupted" }
        "503": { $ref: "#/components/responses/Unavailable" }
    delete:
      tags: [Sweeps]
      operationId: cancelSweep
      summary: Begin no more of its seeds
      security: [{ server: [] }]
      responses:
        "200": { $ref: "#/components/responses/Sweep" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "404": { $ref: "#/components/responses/NotFound" }
        "410": { $ref: "#/components/responses/Interrupted" }
        "503": { $ref: "#/components/responses/Unavailable" }

  /api/sweeps/{sweep}/scenario:
    parameters: [{ $ref: "#/components/parameters/sweep" }]
    get:
      tags: [Sweeps]
      operationId: readSweptScenario
      summary: What it runs
      description: With this text and a seed, a sandbox has the history of one of its runs.
      security: [{ server: [] }]
      responses:
        "200":
          description: The scenario as it was when the sweep began.
          content: { application/yaml: { schema: { type: string } } }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "404": { $ref: "#/components/responses/NotFound" }
        "410": { $ref: "#/components/responses/Interrupted" }
        "503": { $ref: "#/components/responses/Unavailable" }

  /api/sweeps/{sweep}/runs:
    parameters: [{ $ref: "#/components/parameters/sweep" }]
    get:
      tags: [Sweeps]
      operationId: showRuns
      summary: What came of its seeds
      description: A line for each run that is done, as `skew run --format json` writes them; 100 at a time.
      security: [{ server: [] }]
      parameters:
        - name: from
          in: query
          description: How many to leave out.
          schema: { type: integer, minimum: 0, default: 0 }
        - name: failed
          in: query
          description: Whether to leave aside those that passed.
          schema: { type: boolean, default: false }
      responses:
        "200":
          description: The runs, in the order of their seeds.
          content:
            application/x-ndjson:
              schema: { type: string }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "404": { $ref: "#/components/responses/NotFound" }
        "410": { $ref: "#/components/responses/Interrupted" }
        "503": { $ref: "#/components/responses/Unavailable" }

  /api/searches:
    post:
      tags: [Sweeps]
      operationId: beginSearch
      summary: Look for faults that break a promise
      description: |-
        As `skew search` does. A server does one search at a time; the others wait. The result is stored
        for 90 days.
      security: [{ server: [] }]
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/SearchOrder" }
            examples:
              two:
                summary: Two runs
                value: { scenario: plain-cluster, promises: [alert], runs: 2 }
      responses:
        "201":
          description: It begins, or waits for those before it.
          headers:
            Location: { description: Where it is., schema: { type: string } }
          content:
            application/json:
              schema: { type: object, required: [id], properties: { id: { type: string } } }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "503": { $ref: "#/components/responses/Unavailable" }

  /api/searches/{search}:
    parameters: [{ $ref: "#/components/parameters/search" }]
    get:
      tags: [Sweeps]
      operationId: showSearch
      summary: How far it is, and what it has found
      security: [{ server: [] }]
      responses:
        "200": { $ref: "#/components/responses/Search" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "404": { $ref: "#/components/responses/NotFound" }
        "410": { $ref: "#/components/responses/Interrupted" }
        "503": { $ref: "#/components/responses/Unavailable" }
    delete:
      tags: [Sweeps]
      operationId: cancelSearch
      summary: Try no more; what was found stays
      security: [{ server: [] }]
      responses:
        "200": { $ref: "#/components/responses/Search" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "404": { $ref: "#/components/responses/NotFound" }
        "410": { $ref: "#/components/responses/Interrupted" }
        "503": { $ref: "#/components/responses/Unavailable" }

  /api/debts:
    get:
      tags: [Sweeps]
      operationId: listDecisions
      summary: The decisions that can be priced by name
      security: [{ server: [] }]
      responses:
        "200":
          description: What was decided, and what that buys.
          content:
            application/json:
              schema:
                type: object
                required: [decisions]
                properties:
                  decisions:
                    type: array
                    items:
                      type: object
                      required: [name, decision, principal]
                      properties:
                        name: { type: string }
                        decision: { type: string }
                        principal: { type: string }
        "401": { $ref: "#/components/responses/Unauthorized" }
    post:
      tags: [Sweeps]
      operationId: priceDecision
      summary: Price a decision that trades truth for speed
      description: |-
        A sweep runs the same workload without the decision and with it, over the same seeds.
      security: [{ server: [] }]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [decision]
              properties:
                decision: { type: string, description: "A name, or the text of a decision's file." }
                scenario:
                  description: |-
                    The workload: a name, the text of a scenario file, or the same as an object. Unless given,
                    the one that the decision names, beside the shipped decisions.
                  type: [string, object]
                model: { type: integer, description: "Overrides the model version of the scenario." }
                firstSeed: { type: integer, default: 1 }
                lastSeed: { type: integer, description: "Ten seeds unless given; two are needed." }
            examples:
              shipped:
                summary: A shipped decision
                value: { decision: carts-last-write-wins, lastSeed: 2 }
      responses:
        "201":
          description: It begins.
          headers:
            Location: { description: Where it is., schema: { type: string } }
          content:
            application/json:
              schema: { type: object, required: [id], properties: { id: { type: string } } }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "503": { $ref: "#/components/responses/Unavailable" }

  /api/debts/{debt}:
    parameters:
      - name: debt
        in: path
        required: true
        description: As its making answered.
        schema: { type: string }
        example: 5f0c2a7e
    get:
      tags: [Sweeps]
      operationId: showDebt
      summary: What a decision costs, as far as that is known
      security: [{ server: [] }]
      responses:
        "200": { $ref: "#/components/responses/Debt" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "404": { $ref: "#/components/responses/NotFound" }
        "410": { $ref: "#/components/responses/Interrupted" }
        "503": { $ref: "#/components/responses/Unavailable" }
    delete:
      tags: [Sweeps]
      operationId: cancelDebt
      summary: Begin no more of its runs
      security: [{ server: [] }]
      responses:
        "200": { $ref: "#/components/responses/Debt" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "404": { $ref: "#/components/responses/NotFound" }
        "410": { $ref: "#/components/responses/Interrupted" }
        "503": { $ref: "#/components/responses/Unavailable" }

  /api/rules:
    get:
      tags: [Sweeps]
      operationId: listRules
      summary: The rule files that come with the program
      security: [{ server: [] }]
      responses:
        "200":
          description: Their names and texts.
          content:
            application/json:
              schema:
                type: object
                required: [files]
                properties:
                  files:
                    type: array
                    items:
                      type: object
                      required: [name, text]
                      properties:
                        name: { type: string, examples: [truth-health.yml] }
                        text: { type: string }
        "401": { $ref: "#/components/responses/Unauthorized" }

  /api/tunings:
    post:
      tags: [Sweeps]
      operationId: tuneRules
      summary: Judge alert rules by many futures
      description: |-
        Each seed is lived through with one fault of the scenario, which take turns, and again without any.
        The rules are asked afterwards whom they would have woken, when, and in vain, and what other
        thresholds would have done.
      security: [{ server: [] }]
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/TuningOrder" }
            examples:
              clocks:
                summary: One rule against one leap of a clock
                value:
                  rules: "groups: [{name: clocks, interval: 15s, rules: [{alert: ClockSkewHigh, expr: abs(node_ntp_offset_seconds) > 0.2, for: 5m}]}]"
                  require: recall>=0.95,p95-delay<=2m
                  scenario: time-jump
                  lastSeed: 2
      responses:
        "201":
          description: It begins.
          headers:
            Location: { description: Where it is., schema: { type: string } }
          content:
            application/json:
              schema: { type: object, required: [id], properties: { id: { type: string } } }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "503": { $ref: "#/components/responses/Unavailable" }

  /api/tunings/{tuning}:
    parameters:
      - name: tuning
        in: path
        required: true
        description: As its making answered.
        schema: { type: string }
        example: 5f0c2a7e
    get:
      tags: [Sweeps]
      operationId: showTuning
      summary: How far a tuning is, and what came of it
      security: [{ server: [] }]
      responses:
        "200": { $ref: "#/components/responses/Tuning" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "404": { $ref: "#/components/responses/NotFound" }
        "410": { $ref: "#/components/responses/Interrupted" }
        "503": { $ref: "#/components/responses/Unavailable" }
    delete:
      tags: [Sweeps]
      operationId: cancelTuning
      summary: Begin no more of its seeds
      security: [{ server: [] }]
      responses:
        "200": { $ref: "#/components/responses/Tuning" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "404": { $ref: "#/components/responses/NotFound" }
        "410": { $ref: "#/components/responses/Interrupted" }
        "503": { $ref: "#/components/responses/Unavailable" }

  /api/maturity:
    get:
      tags: [Team]
      operationId: showMaturity
      summary: How ready the team is, and how that went
      description: |-
        Fifteen items of up to five points. Where runs of the last 30 days tell something, they decide; else
        the team's own answer does.
      security: [{ server: [] }]
      responses:
        "200": { $ref: "#/components/responses/Maturity" }
        "401": { $ref: "#/components/responses/Unauthorized" }

  /api/maturity/answers:
    put:
      tags: [Team]
      operationId: answerMaturity
      summary: Say what no run can show
      description: |-
        Points for items, in place of all answers before. 0 is nothing of it; 1 is where
        somebody knows how, 2 where it holds for one system, 3 for the systems that matter most, 4 for all,
        5 where that was tried within the last three months as well.
      security: [{ server: [] }]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              propertyNames: { $ref: "#/components/schemas/MaturityItem" }
              additionalProperties: { type: integer, minimum: 0, maximum: 5 }
            examples:
              three:
                summary: What no run can show
                value: { logical-clocks: 1, playbooks: 3, post-mortems: 2 }
      responses:
        "200": { $ref: "#/components/responses/Maturity" }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/Unauthorized" }

  /api/trends/{name}:
    parameters:
      - name: name
        in: path
        required: true
        description: The dashboard.
        schema: { enum: [standup, truth-audit] }
        example: standup
      - name: scenario
        in: query
        required: true
        description: By the name of its file.
        schema: { type: string }
        example: truth-crisis
    get:
      tags: [Team]
      operationId: showTrend
      summary: Whether it is better than last time
      description: |-
        The last ten runs of a scenario that are over, or were deleted after a minute at least, with a column
        for each. The note of a row says what became of it since the run before.
      security: [{ server: [] }]
      responses:
        "200":
          description: The runs, the latest last.
          content:
            application/json:
              schema:
                type: object
                required: [runs, dashboard]
                properties:
                  runs:
                    type: array
                    items:
                      type: object
                      required: [sandbox, ended, verdict, medal]
                      properties:
                        sandbox: { type: string, description: Its id. }
                        ended: { type: string, format: date-time }
                        verdict: { enum: [passed, failed, null], description: Null where it was deleted before its end. }
                        medal: { enum: [gold, silver, bronze, fail, null], description: Null where it was no drill. }
                  dashboard:
                    description: Null while there is no run. Its date is that on which the last one ended.
                    anyOf: [{ $ref: "#/components/schemas/Dashboard" }, { type: "null" }]
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "404": { $ref: "#/components/responses/NotFound" }

  /healthz:
    get:
      tags: [Server]
      operationId: health
      summary: Whether it lives
      security: []
      responses:
        "200": { $ref: "#/components/responses/Word" }
  /readyz:
    get:
      tags: [Server]
      operationId: readiness
      summary: Whether the server is ready and its journal accepts writes
      security: []
      responses:
        "200": { $ref: "#/components/responses/Word" }
        "503": { $ref: "#/components/responses/Unavailable" }
  /metrics:
    get:
      tags: [Server]
      operationId: scrapeServer
      summary: How the server is, to be scraped
      security: [{ server: [] }]
      responses:
        "200": { $ref: "#/components/responses/Exposition" }
        "401": { $ref: "#/components/responses/Unauthorized" }
  /openapi.json:
    get:
      tags: [Server]
      operationId: openApi
      summary: This description, for programs
      security: []
      responses:
        "200":
          description: OpenAPI 3.1.
          content:
            application/json:
              schema: { type: object }
  /docs:
    get:
      tags: [Server]
      operationId: docs
      summary: This description, for people
      security: []
      responses:
        "200":
          description: One page that needs nothing from elsewhere.
          content:
            text/html:
              schema: { type: string }
  /operations:
    get:
      tags: [Server]
      operationId: operations
      summary: What to do when paged, by alert and by symptom
      description: |-
        The pages that people on call work from. They are the same for every sandbox. With `Accept:
        text/markdown` they come as Markdown.
      security: []
      responses:
        "200": { $ref: "#/components/responses/Page" }
  /operations/{page}:
    parameters:
      - name: page
        in: path
        required: true
        description: A name from the index, or that of an alert. With `.md` behind it the page comes as Markdown.
        example: clocks
        schema: { type: string }
    get:
      tags: [Server]
      operationId: operationsPage
      summary: One of the pages
      security: []
      responses:
        "200": { $ref: "#/components/responses/Page" }
        "404": { $ref: "#/components/responses/NotFound" }

components:
  securitySchemes:
    server:
      type: http
      scheme: bearer
      description: |-
        The server's token, `skew.http.token`. Whoever shows it may do everything. Where none is set,
        everybody who reaches the server may.
    trainer:
      type: http
      scheme: bearer
      description: |-
        The trainer's token of a sandbox. It is not needed where the server has no token and the sandbox is
        no drill.
    onCall:
      type: http
      scheme: bearer
      description: |-
        The token of whoever is on call in a sandbox. It is not needed where the server has no token: in a
        drill everybody is on call then.

  parameters:
    id:
      name: id
      in: path
      required: true
      description: The sandbox.
      schema: { $ref: "#/components/schemas/Id" }
      example: k3v9m2x7qa
    prometheusPath:
      name: path
      in: path
      required: true
      description: What stands behind `/api/v1/` at a Prometheus; it may have slashes.
      schema: { type: string }
      example: query
    query:
      name: query
      in: query
      description: PromQL, and beside it whatever else Prometheus takes.
      schema: { type: string }
      example: up
    sweep:
      name: sweep
      in: path
      required: true
      description: The sweep, as its making answered.
      schema: { type: string }
      example: 5f0c2a7e
    search:
      name: search
      in: path
      required: true
      description: The search, as its making answered.
      schema: { type: string }
      example: 5f0c2a7e

  responses:
    BadRequest:
      description: Something in the request is wrong; `detail` says what.
      content: &problem
        application/problem+json:
          schema: { $ref: "#/components/schemas/Problem" }
    Unauthorized: { description: A token is missing or unknown., content: *problem }
    Forbidden: { description: This is for the trainer., content: *problem }
    Page:
      description: A page to read.
      content:
        text/html:
          schema: { type: string }
        text/markdown:
          schema: { type: string }
    NotFound: { description: There is no such thing., content: *problem }
    Conflict: { description: "It cannot be done as things stand: a limit, a finished run.", content: *problem }
    TooLarge: { description: The body is longer than allowed., content: *problem }
    TooMany: { description: "More at a time than allowed; wait a little.", content: *problem }
    Interrupted: { description: Its server stopped before the job finished; submit it again., content: *problem }
    Unavailable: { description: Not just now; try again., content: *problem }
    Sweep:
      description: How far it is.
      content:
        application/json:
          schema:
            type: object
            required: [id, model, scenario, seeds, done, failed, firstFailingSeed, over]
            properties:
              id: { type: string }
              model: { type: integer, description: The model version of its runs. }
              scenario: { type: string }
              seeds: { type: integer }
              done: { type: integer }
              failed: { type: integer }
              firstFailingSeed: { type: [integer, "null"] }
              over: { type: boolean }
    Search:
      description: What is known so far.
      content:
        application/json:
          schema:
            type: object
            required: [id, model, order, runs, over, problem, result]
            properties:
              id: { type: string }
              model: { type: integer, description: The model version of its runs. }
              order: { $ref: "#/components/schemas/SearchOrder" }
              runs: { type: integer, description: How many there will be. }
              over: { type: boolean }
              problem: { type: [string, "null"], description: Why there is nothing to search. }
              result:
                description: As `skew search --format json` has it; null before the first run.
                anyOf: [{ $ref: "#/components/schemas/SearchReport" }, { type: "null" }]
    Tuning:
      description: How far it is.
      content:
        application/json:
          schema:
            type: object
            required: [id, model, order, scenario, seeds, done, over, problem, result, better]
            properties:
              id: { type: string }
              model: { type: integer, description: The model version of its runs. }
              order: { $ref: "#/components/schemas/TuningOrder" }
              scenario: { type: string }
              seeds: { type: integer, description: "Each is lived through twice." }
              done: { type: integer }
              over: { type: boolean, description: "Whether nothing more will be done." }
              problem: { type: [string, "null"], description: "Why it ended without a result." }
              result:
                description: The report as `skew tune --format json` has it, once all seeds are done.
                anyOf: [{ $ref: "#/components/schemas/TuningReport" }, { type: "null" }]
              better:
                type: [string, "null"]
                description: The rules with all that is recommended, and else as they are; null where there is nothing.
    Debt:
      description: The ledger as `skew debt --format json` has it, surer with every seed that is done.
      content:
        application/json:
          schema:
            type: object
            required: [id, model, runs, done, over, stoppedSeed, ledger]
            properties:
              id: { type: string }
              model: { type: integer, description: The model version of its runs. }
              runs: { type: integer, description: Two for each seed. }
              done: { type: integer }
              over: { type: boolean }
              stoppedSeed:
                description: One that is left out, since a broken promise has stopped its run.
                type: [integer, "null"]
              ledger:
                description: Null until two seeds are done.
                anyOf: [{ $ref: "#/components/schemas/Ledger" }, { type: "null" }]
    Maturity:
      description: The score.
      content:
        application/json:
          schema:
            type: object
            required: [points, most, band, words, items, history]
            properties:
              points: { type: integer }
              most: { type: integer }
              band: { enum: [lucky, patchy, solid, seasoned] }
              words: { type: string }
              items:
                type: array
                items:
                  type: object
                  required: [item, area, title, points, source, evidence, next]
                  properties:
                    item: { $ref: "#/components/schemas/MaturityItem" }
                    area: { enum: [monitoring, alerting, response] }
                    title: { type: string }
                    points: { type: integer, minimum: 0, maximum: 5 }
                    source: { enum: [measured, answered, open], description: "Open: nobody was asked yet." }
                    evidence: { type: string }
                    next: { type: string, description: What earns the next point. }
              history:
                description: A point for each day on which the score changed.
                type: array
                items:
                  type: object
                  required: [day, points]
                  properties:
                    day: { type: string, format: date }
                    points: { type: integer }
    Silences:
      description: All silences of the sandbox.
      content:
        application/json:
          schema:
            type: object
            required: [silences]
            properties:
              silences: { type: array, items: { $ref: "#/components/schemas/Silence" } }
    Exposition:
      description: Metrics.
      content:
        text/plain:
          schema: { type: string }
        application/openmetrics-text:
          schema: { type: string }
    Word:
      description: "Yes."
      content:
        text/plain:
          schema: { type: string }
    PrometheusData:
      description: The answer, as Prometheus gives it.
      content:
        application/json:
          schema:
            type: object
            required: [status, data]
            properties:
              status: { const: success }
              data: true
              warnings: { type: array, items: { type: string } }
              infos:
                description: Why a query has no answer, or means something else, with line and column.
                type: array
                items: { type: string }
    PrometheusError:
      description: Why there is no answer, as Prometheus says it.
      content:
        application/json:
          schema:
            type: object
            required: [status, errorType, error]
            properties:
              status: { const: error }
              errorType: { type: string }
              error: { type: string }

  schemas:
    Id: { type: string, pattern: "^[a-z0-9]{10}$" }
    Seconds: { type: number, description: Virtual seconds since the sandbox began. }
    Moment: { type: [number, "null"], description: The same; null for what has not happened. }
    Labels: { type: object, additionalProperties: { type: string } }
    Severity: { enum: [none, ok, warn, alert, page] }
    Problem:
      type: object
      required: [title, status, detail]
      properties:
        title: { type: string }
        status: { type: integer }
        detail: { type: string, description: "What is wrong, and what would be right." }
        problems:
          type: array
          description: "Everything that is wrong with a file, with lines and columns."
          items: { type: string }
        line: { type: integer, description: Of the body. }
        column: { type: integer }
        limit: { type: integer, description: What was passed. }
        allow: { type: string, description: Methods that work here. }
    Scenario:
      type: object
      required: [name, kind, teaches, description, durationSeconds, nodes]
      properties:
        name: { type: string, examples: [truth-crisis, incidents/github-2018] }
        kind:
          type: string
          description: "The folder it lies in; `drills` and `faults` for those beside the folders."
          examples: [drills, faults, incidents, calibration]
        teaches: { type: string, description: What one can learn from it. }
        description: { type: string }
        durationSeconds: { $ref: "#/components/schemas/Seconds" }
        nodes: { type: integer, description: "How many there are, without clients." }
        problem: { type: string, description: Why it cannot be run. }
    TuningOrder:
      type: object
      required: [rules, scenario]
      properties:
        model: { type: integer, description: "Overrides the model version of the scenario." }
        rules: { type: string, description: "The text of a rule file of Prometheus." }
        against: { type: string, description: "That of an older version, to say what has changed." }
        alertmanager:
          type: string
          description: |-
            The text of an Alertmanager configuration. With it, what people are told is held against
            what is required, and not when alerts fire.
        require: { type: string, description: "What all rules together must achieve." }
        scenario:
          description: What can go wrong. A name, the text of a scenario file, or the same as an object.
          type: [string, object]
        firstSeed: { type: integer, default: 1 }
        lastSeed: { type: integer, description: "Twenty seeds unless given; two are needed." }
    SearchOrder:
      type: object
      required: [scenario]
      properties:
        model: { type: integer, description: "Overrides the model version of the scenario." }
        scenario:
          description: A name, or the text of a scenario file. Its own timeline is left out.
          type: string
        rules:
          description: The text of a rule file that is to page somebody; the shipped rules unless given.
          type: string
        promises:
          description: |-
            What is to be broken. Unless given, alert where there are rules, else invariant and
            service-level.
          type: array
          items: { enum: [invariant, service-level, medal, alert] }
        grace:
          description: How long users may be served badly before somebody is paged.
          type: string
          default: 2m
        runs: { type: integer, minimum: 1, maximum: 10000, default: 200 }
        seed: { type: integer, default: 1 }
    Interval:
      type: object
      description: With its 95 % confidence interval; null where there is none.
      required: [value, low, high]
      properties:
        value: { type: [number, "null"] }
        low: { type: [number, "null"] }
        high: { type: [number, "null"] }
    AlertScore:
      type: object
      description: How good alarms are, over many futures. Delays are seconds, null for never.
      required: [faults, precision, falseAlarms, falseAlarmsPerWeek, alwaysOn, resetSeconds]
      properties:
        faults:
          type: object
          description: By the kind of fault.
          additionalProperties:
            type: object
            required: [found, of, recall, p50, p95, p99, flaps]
            properties:
              found: { type: integer }
              of: { type: integer }
              recall: { $ref: "#/components/schemas/Interval" }
              p50: { type: [number, "null"] }
              p95: { type: [number, "null"] }
              p99: { type: [number, "null"] }
              flaps: { type: number, description: "How often it began again, for each time that it was found." }
        precision: { $ref: "#/components/schemas/Interval" }
        falseAlarms: { type: integer }
        falseAlarmsPerWeek: { $ref: "#/components/schemas/Interval" }
        alwaysOn: { type: boolean, description: "Whether it comes by itself, and stays." }
        resetSeconds: { type: [number, "null"], description: How long an alarm outlives its fault. }
    AlertSetting:
      type: object
      required: [expr, for]
      properties:
        expr: { type: string }
        for: { type: string, examples: [5m] }
    TriedSetting:
      type: object
      required: [expr, for, unnoticedSeconds, falseAlarmsPerWeek]
      properties:
        expr: { type: string }
        for: { type: string }
        unnoticedSeconds:
          type: number
          description: How long the faults that any setting of this rule finds go unnoticed, on average.
        falseAlarmsPerWeek: { $ref: "#/components/schemas/Interval" }
    JudgedRule:
      type: object
      required: [name, expr, for, score, tried, front]
      properties:
        name: { type: string }
        expr: { type: string }
        for: { type: string }
        score: { $ref: "#/components/schemas/AlertScore" }
        silence:
          type: object
          description: Why it never fired; missing where it did.
          required: [tested, reason]
          properties:
            tested: { type: boolean, description: Whether the scenario could have made it fire. }
            reason: { type: string }
        tried:
          type: array
          description: Other thresholds and holds, one for each outcome; the rule as it is comes first.
          items: { $ref: "#/components/schemas/TriedSetting" }
        front:
          type: array
          description: Those of which no other is both quicker and calmer.
          items: { $ref: "#/components/schemas/TriedSetting" }
        advice:
          type: object
          description: "What to write instead; missing where nothing was better, also on fresh seeds."
          required: [expr, for, before, after]
          properties:
            expr: { type: string }
            for: { type: string }
            before: { $ref: "#/components/schemas/AlertScore" }
            after: { $ref: "#/components/schemas/AlertScore" }
    TuningReport:
      type: object
      required:
        [file, findings, scenario, seeds, runs, cutShort, virtualSeconds, all, firstBy, rules, additions, mistakes, told, receivers, required]
      properties:
        file: { type: string }
        findings:
          type: array
          description: What the text alone shows.
          items:
            type: object
            required: [check, problem, better]
            properties:
              check: { type: string }
              problem: { type: string }
              better: { type: string }
        scenario: { type: string }
        seeds:
          type: object
          description: Settings are chosen on the first half, and proved on the others.
          required: [first, lastOfChoice, last]
          properties:
            first: { type: integer }
            lastOfChoice: { type: integer }
            last: { type: integer }
        runs: { type: integer }
        cutShort: { type: integer, description: Runs that a broken promise ended early. }
        virtualSeconds: { type: number, description: Of all runs together. }
        all:
          description: "All rules together: a fault is found when one of them finds it."
          allOf: [{ $ref: "#/components/schemas/AlertScore" }]
        firstBy:
          type: object
          description: The rule that finds each fault soonest.
          additionalProperties: { type: string }
        rules: { type: array, items: { $ref: "#/components/schemas/JudgedRule" } }
        additions:
          type: object
          description: Shipped rules that find what these miss, by the kind of fault.
          additionalProperties:
            type: object
            required: [file, name, expr, for, reads, score]
            properties:
              file: { type: string }
              name: { type: string }
              expr: { type: string }
              for: { type: string }
              reads:
                type: array
                description: "Recording rules that it needs, each before those that read it."
                items:
                  type: object
                  required: [record, expr]
                  properties:
                    record: { type: string }
                    expr: { type: string }
              score: { $ref: "#/components/schemas/AlertScore" }
        mistakes:
          type: array
          description: "Runs in which no rule found a fault, or some fired for nothing."
          items: { $ref: "#/components/schemas/RuleMistake" }
        told:
          description: Everybody together whom the Alertmanager tells.
          allOf: [{ $ref: "#/components/schemas/AlertScore" }]
        receivers: { type: object, additionalProperties: { $ref: "#/components/schemas/AlertScore" } }
        against:
          type: object
          description: The older version; missing without one.
          required: [all, unnoticedSeconds]
          properties:
            all: { $ref: "#/components/schemas/AlertScore" }
            unnoticedSeconds:
              type: object
              description: "How much longer each kind of fault goes unnoticed with the new one, seed by seed."
              additionalProperties: { $ref: "#/components/schemas/Interval" }
        required:
          type: array
          items:
            type: object
            required: [what, met, found]
            properties:
              what: { type: string }
              met: { type: boolean }
              found: { type: string }
    RuleMistake:
      type: object
      description: "A run to look at: make a sandbox of the scenario with this seed and fault."
      required: [seed, fault, fromSeconds, untilSeconds, alarms]
      properties:
        seed: { type: integer }
        fault: { type: [string, "null"], description: That no rule found; null where nothing was wrong. }
        fromSeconds: { type: number }
        untilSeconds: { type: number }
        alarms: { type: array, description: Rules that fired for nothing., items: { type: string } }
    SilentAlert:
      type: object
      description: An alert that could have paged somebody.
      required: [alert, cause, reason]
      properties:
        alert: { type: string }
        cause: { enum: [waiting, muted, unmet, blind] }
        reason: { type: string }
    SearchReport:
      type: object
      required: [scenario, runs, broken, noise, blind, findings, tried, pairs]
      properties:
        scenario: { type: string }
        runs: { type: integer, description: How many were tried. }
        broken: { type: integer, description: How many of them broke a promise. }
        noise: { type: array, description: Alerts that fire when nothing is wrong; no pages., items: { type: string } }
        blind:
          type: array
          description: Alerts that had nothing to read in any run.
          items: { $ref: "#/components/schemas/SilentAlert" }
        findings: { type: array, items: { $ref: "#/components/schemas/SearchFinding" } }
        tried:
          type: array
          items:
            type: object
            required: [fault, target, strength, runs, outages, breaches]
            properties:
              fault: { type: string }
              target: { type: string }
              strength: { type: string }
              runs: { type: integer }
              outages: { type: integer, description: In which users were served badly. }
              breaches: { type: integer, description: In which a promise was broken. }
        pairs:
          type: array
          items:
            type: object
            required: [faults, runs, breaches]
            properties:
              faults: { type: array, items: { type: string } }
              runs: { type: integer }
              breaches: { type: integer }
    SearchFinding:
      type: object
      required: [name, promise, kinds, faults, smallest, runs, firstRun, seed, scenario, timeline, silent]
      properties:
        name: { type: string }
        promise: { type: string, description: What was broken. }
        kinds: { type: array, items: { type: string } }
        faults: { type: array, description: As a timeline has them., items: { type: string } }
        smallest: { type: boolean, description: Whether nothing can be taken from it. }
        runs: { type: integer, description: In how many it was met. }
        firstRun: { type: integer }
        seed: { type: integer, description: With which the scenario fails again. }
        scenario: { type: string, description: The text of a file. }
        timeline:
          type: array
          items:
            type: object
            required: [at, level, text]
            properties:
              at: { $ref: "#/components/schemas/Seconds" }
              level: { type: string }
              text: { type: string }
        silent:
          type: array
          description: Who came nearest to paging somebody first.
          items: { $ref: "#/components/schemas/SilentAlert" }
    ScenarioOutline:
      type: object
      required: [name, durationSeconds, nodes, expectations, faults]
      properties:
        name: { type: string }
        durationSeconds: { $ref: "#/components/schemas/Seconds" }
        nodes: { type: object, description: How many there are of each role., additionalProperties: { type: integer } }
        expectations: { type: integer, description: How many things it expects to come true. }
        faults:
          type: array
          description: In the order of the file.
          items:
            type: object
            required: [command, atSeconds]
            properties:
              command: { type: string }
              atSeconds: { $ref: "#/components/schemas/Seconds" }
              latestSeconds: { type: number, description: "Missing where chance has no say in when it begins." }
              forSeconds: { type: number, description: "Missing where it lasts until it is ended, or is done at once." }
              everySeconds: { type: number, description: Missing where it comes once. }
              untilSeconds: { type: number, description: No beginning is later. }
    SandboxOrder:
      type: object
      required: [scenario]
      properties:
        scenario:
          type: [string, object]
          description: "A name, the text of a scenario file, or the same as an object."
        seed: { type: integer, default: 1, description: The same seed gives the same history. }
        model:
          type: integer
          minimum: 1
          description: "Version of the simulation model (default: the scenario's own, or else 2)."
        speed:
          type: number
          default: 1
          minimum: 0
          maximum: 1000000
          description: Virtual seconds a second; 0 begins with a paused one.
        rules:
          type: string
          description: A rule file of Prometheus to watch it by; the shipped rules unless given.
        fault:
          type: string
          description: |-
            The only kind of fault that happens, as when rules are judged, or `none`; all of the scenario unless
            given.
          examples: [partition, clock-skew, none]
        drill:
          type: boolean
          default: false
          description: "Whether somebody without a token is on call, not the trainer."
        hints:
          type: integer
          default: 3
          minimum: 0
          maximum: 3
          description: "How many hints about one fault a drill gives: where to look, what it is, which nodes."
    Founded:
      type: object
      required: [id, scenario, seed, tokens]
      properties:
        id: { $ref: "#/components/schemas/Id" }
        scenario: { type: string }
        seed: { type: integer }
        model: { type: integer, description: Version of the simulation model. }
        verified:
          type: boolean
          description: "For a recording: whether all of it was replayed within five seconds, with equal hashes."
        divergence: { type: string, description: "For a recording: where the replay first differs." }
        tokens:
          type: object
          required: [trainer, onCall]
          properties:
            trainer: { type: string }
            onCall: { type: string }
    Forked:
      type: object
      required: [id, scenario, seed, tokens]
      properties:
        id: { $ref: "#/components/schemas/Id" }
        scenario: { type: string }
        seed: { type: integer }
        model: { type: integer, description: Version of the simulation model. }
        tokens:
          type: object
          required: [trainer, onCall]
          properties:
            trainer: { type: string }
            onCall: { type: string }
        comparison: { $ref: "#/components/schemas/Comparison" }
    Comparison:
      type: object
      description: "What `skew fork --format json` prints: the run as it was, and the other future."
      required: [fork, same, common, divergence, measures, timeline, alerts, base, forked]
      properties:
        fork:
          type: object
          required: [at, with, without]
          properties:
            at: { $ref: "#/components/schemas/Seconds" }
            with:
              type: array
              items:
                type: object
                required: [at, command]
                properties:
                  at: { $ref: "#/components/schemas/Seconds" }
                  command: { type: string }
            without: { type: array, items: { $ref: "#/components/schemas/Act" } }
        same: { type: boolean, description: Whether the difference made none. }
        common:
          type: [object, "null"]
          description: The last second that both have.
          required: [at, events, traceHash]
          properties:
            at: { $ref: "#/components/schemas/Seconds" }
            events: { type: integer }
            traceHash: { type: string }
        divergence:
          type: [object, "null"]
          description: The first events that differ; null for a history that has ended.
          required: [base, forked]
          properties:
            base: { $ref: "#/components/schemas/Traced" }
            forked: { $ref: "#/components/schemas/Traced" }
        measures:
          type: object
          additionalProperties:
            type: object
            required: [base, forked, unit, change, notable]
            properties:
              base: { type: [number, "null"] }
              forked: { type: [number, "null"] }
              unit: { type: string, description: As of a dashboard's figures. }
              change: { enum: [better, worse, other] }
              notable: { type: boolean, description: Whether people want to read of it. }
        timeline: { type: array, items: { $ref: "#/components/schemas/Difference" } }
        alerts: { type: array, items: { $ref: "#/components/schemas/Difference" } }
        base: { $ref: "#/components/schemas/Report" }
        forked: { $ref: "#/components/schemas/Report" }
    Traced:
      type: [object, "null"]
      description: An event as a line of a trace has it.
      required: [at, kind]
      properties:
        at: { type: string, description: "Virtual seconds, to the nanosecond." }
        kind: { type: string }
      additionalProperties: true
    Difference:
      type: object
      description: What happened in one future only, or at another time.
      required: [what, base, forked]
      properties:
        what: { type: string }
        base: { $ref: "#/components/schemas/Moment" }
        forked: { $ref: "#/components/schemas/Moment" }
    Act:
      type: object
      required: [name, at, command]
      properties:
        name: { type: string, description: "For `without` of a fork." }
        at: { $ref: "#/components/schemas/Seconds" }
        command: { type: string }
    ForkOrder:
      type: object
      properties:
        at: { type: string, description: "Where the other future begins, as `5m`; now unless given." }
        with:
          type: array
          description: What is done besides.
          items:
            type: object
            required: [command]
            properties:
              at: { type: string, description: At the fork unless given. }
              command: { type: string }
        without:
          type: array
          description: What is not done, each by its name or a part of its line.
          items: { type: string }
        speed: { type: number, minimum: 0, maximum: 1000000, default: 0 }
        compare: { type: boolean, default: true }
    Runbook:
      type: object
      required: [name, symptom, alerts, calledFor]
      properties:
        name: { type: string }
        symptom: { type: string, description: What somebody sees who needs it. }
        alerts: { type: array, items: { type: string }, description: Those that point to it. }
        calledFor: { type: boolean, description: Whether one of them fires. }
    Checklist:
      type: object
      required: [name, symptom, alerts, calledFor, contact, escalation, steps]
      properties:
        name: { type: string }
        symptom: { type: string }
        alerts: { type: array, items: { type: string } }
        calledFor: { type: boolean }
        contact: { type: string }
        escalation: { type: string }
        steps: { type: array, items: { $ref: "#/components/schemas/Step" } }
    Step:
      type: object
      required: [number, do, why, run, choose, if, state, ticksItself]
      properties:
        number: { type: integer }
        do: { type: string }
        why: { type: string }
        run: { type: string, description: A line of the shell that does it. }
        choose: { type: array, items: { type: string }, description: The answers where it is a question. }
        if: { type: string, description: The answer after which it is needed. }
        state:
          enum: [done, begun, next, open, not-needed]
          description: Begun is what somebody did without its effect being seen yet.
        ticksItself: { type: boolean }
        since: { $ref: "#/components/schemas/Seconds" }
        problem: { type: string, description: Why nobody can tell whether it is done. }
    Score:
      type: object
      required: [medal, faults, calm, dataLoss, claims, hints]
      properties:
        medal: { $ref: "#/components/schemas/Medal" }
        faults:
          type: array
          items:
            type: object
            properties:
              entry: { type: string }
              class: { $ref: "#/components/schemas/FaultClass" }
              command: { type: string }
              nodes: { type: array, items: { type: string } }
              began: { $ref: "#/components/schemas/Seconds" }
              resolved: { $ref: "#/components/schemas/Moment" }
              detection: { $ref: "#/components/schemas/Mark" }
              resolution: { $ref: "#/components/schemas/Mark" }
        calm: { $ref: "#/components/schemas/Mark" }
        dataLoss: { $ref: "#/components/schemas/Mark" }
        claims:
          type: array
          items:
            type: object
            properties:
              at: { $ref: "#/components/schemas/Seconds" }
              who: { type: string }
              claim: { type: string }
              right: { type: boolean }
        hints:
          type: array
          items:
            type: object
            properties:
              at: { $ref: "#/components/schemas/Seconds" }
              who: { type: string }
              text: { type: string }
    FaultClass:
      description: What a claim can say, beside `nothing`.
      enum:
        - partition
        - delay
        - message-loss
        - duplicates
        - reordering
        - clock-skew
        - mixed-versions
        - lying-node
        - replica-lag
        - failover
        - crash
        - pause
        - slow-node
        - disk
        - overload
        - slow-service
        - failing-service
        - retry-storm
    Medal: { enum: [gold, silver, bronze, fail] }
    Mark:
      type: [object, "null"]
      required: [medal, value, evidence]
      properties:
        medal: { $ref: "#/components/schemas/Medal" }
        value: { type: [number, "null"], description: What was measured; null for what never came to pass. }
        evidence: { type: string }
    Printed:
      type: object
      required: [out, err, exitCode, prompt]
      properties:
        out: { type: string }
        err: { type: string }
        exitCode: { type: integer }
        prompt: { type: string, examples: ["oncall@skew:~$ "] }
    Sandbox:
      type: object
      required: [id, state, speed, virtualSeconds, date]
      properties:
        id: { $ref: "#/components/schemas/Id" }
        state: { $ref: "#/components/schemas/State" }
        speed: { type: number }
        virtualSeconds: { $ref: "#/components/schemas/Seconds" }
        date: { type: string, format: date-time, description: The date in the sandbox. }
        model: { type: integer, description: Version of the simulation model. }
        limit: { type: string, description: The memory limit at which the server paused it. }
        divergence:
          type: string
          description: |-
            Where the run differs from its stored history. Other responses about the sandbox have the same
            text in the header `X-Skew-Divergence`.
        scenario: { type: string, description: For the trainer. }
        seed: { type: integer, description: For the trainer. }
        endSeconds: { type: number, description: "When the run is over, for the trainer." }
        traceHash:
          type: string
          description: "Of all events up to `traceHashAt`: equal histories have equal hashes. For the trainer."
        traceHashAt: { type: number, description: For the trainer. }
    State: { enum: [paused, running, rushing, over] }
    Time:
      type: object
      required: [state, speed, virtualSeconds]
      properties:
        state: { $ref: "#/components/schemas/State" }
        speed: { type: number, description: Virtual seconds a second. }
        virtualSeconds: { $ref: "#/components/schemas/Seconds" }
    ClockOrder:
      type: object
      properties:
        action:
          enum: [pause, resume, speed, step, run-until]
          description: "`speed` where there is just that."
        speed: { type: number, minimum: 0, maximum: 1000000, description: Virtual seconds a second. }
        by: { type: string, default: 1s, description: How far a step goes. }
        until: { type: string, description: "Where `run-until` stops, counted from the start." }
    CommandOrder:
      type: object
      required: [command]
      properties:
        command: { type: string, description: A line as in a scenario's timeline. }
        id: { type: string, description: Of your choice. The same command under the same id is done once. }
    Done:
      type: object
      required: [id, command, at, refused, outcome]
      properties:
        id: { type: string }
        command: { type: string }
        at: { $ref: "#/components/schemas/Seconds" }
        refused: { type: boolean, description: Whether it could not be carried out. }
        outcome:
          type: array
          items:
            type: object
            required: [entry, command]
            properties:
              entry: { type: string }
              command: { type: string }
              nodes: { type: string, description: "The nodes that were chosen, with commas." }
              reason: { type: string, description: Why it was refused. }
              answer: { type: string, description: What the tool said. }
    Question:
      type: object
      required: [query]
      properties:
        query: { type: string }
        values: { type: array, items: { type: string }, description: One for each question mark. }
    Rows:
      type: object
      required: [columns, rows, cut, hints]
      properties:
        columns:
          type: array
          items:
            type: object
            required: [name, type]
            properties:
              name: { type: string }
              type: { type: string }
        rows: { type: array, items: { type: array } }
        vertical: { type: boolean, description: "Whether the question ended in `\\G`." }
        cut: { type: boolean, description: Whether there were more rows. }
        hints: { type: array, items: { type: string }, description: Why nothing was found. }
    Alert:
      type: object
      required: [alertname, labels, state, activeAt, firedAt, resolvedAt, value, annotations]
      properties:
        fingerprint: { type: string }
        alertname: { type: string }
        labels: { $ref: "#/components/schemas/Labels" }
        state: { enum: [inactive, pending, firing] }
        activeAt: { $ref: "#/components/schemas/Moment" }
        firedAt: { $ref: "#/components/schemas/Moment" }
        resolvedAt: { $ref: "#/components/schemas/Moment" }
        value: { type: [number, "null"] }
        annotations: { $ref: "#/components/schemas/Labels" }
    Page:
      type: object
      required: [at, receiver, status, alerts]
      properties:
        at: { $ref: "#/components/schemas/Seconds" }
        receiver: { type: string }
        status: { enum: [firing, resolved] }
        alerts: { type: array, items: { type: string } }
    Acknowledged:
      type: object
      description: Who has which alert, by its fingerprint.
      additionalProperties:
        type: object
        required: [at, by]
        properties:
          at: { $ref: "#/components/schemas/Seconds" }
          by: { type: string }
    Matcher:
      type: object
      required: [name, value]
      properties:
        name: { type: string, description: A label. }
        value: { type: string }
        isRegex: { type: boolean, default: false }
        isEqual: { type: boolean, default: true }
    WriteStory:
      type: object
      required: [coordinator, what, begun, quorum, copies]
      properties:
        coordinator: { type: string, description: "Who sent the copies: a store node, or who leads." }
        what: { type: string, description: "A key, or an entry of the log.", examples: [entry 1204] }
        begun: { $ref: "#/components/schemas/Seconds" }
        quorum:
          type: [number, "null"]
          description: When the coordinator knew that enough had it; null where it gave up.
        copies:
          type: array
          description: Those that arrived.
          items:
            type: object
            required: [to, sent, arrived, heard]
            properties:
              to: { type: string }
              sent: { $ref: "#/components/schemas/Seconds" }
              arrived: { $ref: "#/components/schemas/Seconds" }
              heard: { $ref: "#/components/schemas/Moment" }
    SilenceOrder:
      type: object
      required: [matchers]
      properties:
        matchers: { type: array, minItems: 1, items: { $ref: "#/components/schemas/Matcher" } }
        delay: { type: string, default: 0s, description: "Until it begins, in virtual time." }
        duration: { type: string, default: 1h, description: "From then on, in virtual time." }
        createdBy: { type: string }
        comment: { type: string }
    Silence:
      type: object
      required: [id, matchers, from, until, createdBy, comment]
      properties:
        id: { type: string }
        matchers: { type: array, items: { $ref: "#/components/schemas/Matcher" } }
        from: { $ref: "#/components/schemas/Seconds" }
        until: { $ref: "#/components/schemas/Seconds" }
        createdBy: { type: string }
        comment: { type: string }
    Machine:
      type: object
      required: [name, role, region, status, version, clockOffsetSeconds, queueSeconds, cordoned, quarantined, misses]
      properties:
        name: { type: string, examples: [etcd-0] }
        role: { type: string, examples: [etcd] }
        region: { type: string }
        status: { enum: [running, paused, booting, down, off] }
        version: { type: string }
        clockOffsetSeconds: { type: number, description: How far its clock is ahead. }
        queueSeconds: { type: number, description: How long requests wait for its processor. }
        cordoned: { type: boolean, description: Whether balancers pass it by. }
        quarantined: { type: boolean, description: Whether its peers have shut it out. }
        misses: { type: array, items: { type: string }, description: Peers that it believes gone. }
        consensus:
          type: object
          description: Of members of a Raft group that run.
          required: [role, term, commitIndex, leader]
          properties:
            role: { enum: [follower, pre-candidate, candidate, leader] }
            term: { type: integer }
            commitIndex: { type: integer }
            leader: { type: [string, "null"], description: Whom it follows. }
    Timeline:
      type: object
      required: [virtualSeconds, binSeconds, lines, campaigns, phases, landmarks, acts, said]
      properties:
        virtualSeconds: { $ref: "#/components/schemas/Seconds" }
        binSeconds: { type: number, description: "How long the stretches are in which lines are counted." }
        lines:
          type: object
          description: "How many lines of each level were logged in each stretch, from the start."
          required: [debug, info, warn, error]
          properties:
            debug: { $ref: "#/components/schemas/Counts" }
            info: { $ref: "#/components/schemas/Counts" }
            warn: { $ref: "#/components/schemas/Counts" }
            error: { $ref: "#/components/schemas/Counts" }
        campaigns:
          description: How often somebody stood for election in each stretch.
          $ref: "#/components/schemas/Counts"
        phases:
          type: array
          description: "When machines led, by their own belief, or did not run."
          items:
            type: object
            required: [node, state, from, to]
            properties:
              node: { type: string }
              state: { enum: [leader, down, booting, paused] }
              from: { $ref: "#/components/schemas/Seconds" }
              to: { $ref: "#/components/schemas/Moment" }
        landmarks:
          type: array
          description: "Lines that people look for: elections that were won, and what operators did."
          items:
            type: object
            required: [at, node, kind, message]
            properties:
              at: { $ref: "#/components/schemas/Seconds" }
              node: { type: string, description: "`operator` for the tools of operators." }
              kind: { type: string, examples: [role-changed, operator-act] }
              message: { type: string }
        acts:
          type: array
          description: What people on call did.
          items:
            type: object
            required: [at, command]
            properties:
              at: { $ref: "#/components/schemas/Seconds" }
              command: { type: string }
        said:
          type: array
          description: Claims of people on call.
          items:
            type: object
            required: [at, who, claim]
            properties:
              at: { $ref: "#/components/schemas/Seconds" }
              who: { type: string }
              claim: { type: [string, "null"], description: Null for whoever asked for a hint. }
    Counts: { type: array, items: { type: integer } }
    Dashboard:
      type: object
      required: [name, title, atMillis, severity, panels]
      properties:
        name: { type: string }
        title: { type: string }
        atMillis: { type: integer, description: "The date in the sandbox, since the epoch." }
        severity: { $ref: "#/components/schemas/Severity" }
        panels:
          type: array
          items:
            type: object
            required: [title, form, target, severity, columns, rows]
            properties:
              title: { type: string }
              form: { type: string }
              target: { type: string }
              severity: { $ref: "#/components/schemas/Severity" }
              columns: { type: array, items: { type: string } }
              rows:
                type: array
                items:
                  type: object
                  required: [label, note, figures]
                  properties:
                    label: { type: string }
                    note: { type: string }
                    figures:
                      type: array
                      items:
                        type: object
                        required: [value, unit, severity, query]
                        properties:
                          value: { type: [number, "null"], description: Null for what is not known. }
                          unit: { type: string }
                          severity: { $ref: "#/components/schemas/Severity" }
                          query: { type: string }
                          limits:
                            type: object
                            description: From where on it is bad. Missing where nothing is.
                            required: [side, warn]
                            properties:
                              side: { enum: [above, below, away-from-zero] }
                              warn: { type: number }
                              alert: { type: number, description: Missing where it can wait. }
                              page: { type: number, description: Missing where nobody is woken. }
    MaturityItem:
      enum:
        - clock-dashboard
        - latency-percentiles
        - timeout-effect
        - logical-clocks
        - early-storms
        - clock-alerts
        - split-brain-alerts
        - cascade-alerts
        - phantom-writes
        - storm-alerts
        - playbooks
        - chaos-tests
        - training
        - post-mortems
        - improvement
    Ledger:
      type: object
      required: [decision, principal, since, after, seeds, without, with, interest]
      properties:
        decision: { type: string }
        principal: { type: string }
        since: { type: string, format: date }
        after: { type: string }
        seeds: { type: integer }
        without: { $ref: "#/components/schemas/Account" }
        with: { $ref: "#/components/schemas/Account" }
        interest: { $ref: "#/components/schemas/Estimate" }
    Account:
      type: object
      description: Of a day, but for the debt and its end.
      required: [conflicts, manualFixes, lostUpdates, lostWrites, dailyCost, totalDebt, bankruptcy]
      properties:
        conflicts: { $ref: "#/components/schemas/Estimate" }
        manualFixes: { $ref: "#/components/schemas/Estimate" }
        lostUpdates: { $ref: "#/components/schemas/Estimate" }
        lostWrites: { $ref: "#/components/schemas/Estimate" }
        dailyCost: { $ref: "#/components/schemas/Estimate" }
        totalDebt: { $ref: "#/components/schemas/Estimate" }
        bankruptcy:
          type: object
          description: Null where the budget lasts for more than a hundred years.
          required: [mean, low, high]
          properties:
            mean: { type: [string, "null"], format: date }
            low: { type: [string, "null"], format: date }
            high: { type: [string, "null"], format: date }
    Estimate:
      type: object
      description: A mean over seeds, with its 95 % confidence interval.
      required: [mean, low, high]
      properties:
        mean: { type: number }
        low: { type: number }
        high: { type: number }
    Report:
      type: object
      description: What `skew run --format json` prints, with a timeline.
      required: [scenario, seed, verdict, traceHash, virtualSeconds, events, expectations, violations, criteria, measures, alerts]
      properties:
        scenario: { type: string }
        model: { type: integer, description: Version of the simulation model. }
        seed: { type: integer }
        verdict: { enum: [passed, failed] }
        traceHash: { type: string }
        virtualSeconds: { $ref: "#/components/schemas/Seconds" }
        wallSeconds: { type: number, description: How long one waited for it. }
        events: { type: integer }
        queueEvents: { type: integer }
        expectations:
          type: array
          items:
            type: object
            required: [what, met, detail]
            properties:
              what: { type: string }
              met: { type: boolean }
              detail: { type: string }
              seeds: { enum: [every-seed, some-seed, no-seed] }
        violations:
          type: array
          items:
            type: object
            required: [at, invariant, detail]
            properties:
              at: { $ref: "#/components/schemas/Seconds" }
              invariant: { type: string }
              detail: { type: string }
        criteria:
          type: object
          description: "The success criteria of a chaos experiment, each with its figures."
          additionalProperties:
            type: object
            required: [met, detail]
            properties:
              met: { type: [boolean, "null"], description: Null where nothing could be judged. }
              detail: { type: string }
            additionalProperties: true
        measures: { type: object, additionalProperties: { type: [number, "null"] } }
        alerts: { type: array, items: { $ref: "#/components/schemas/Alert" } }
        pages: { type: array, items: { $ref: "#/components/schemas/Page" } }
        timeline:
          type: array
          items:
            type: object
            required: [at, level, text]
            properties:
              at: { $ref: "#/components/schemas/Seconds" }
              level: { type: string }
              text: { type: string }
