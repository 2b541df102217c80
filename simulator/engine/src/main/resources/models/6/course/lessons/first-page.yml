lesson: first-page
title: Read a page and a dashboard
summary: Get paged for a web shop, see what its users see, and find the service that fails.
system: ../online-shop.yaml
drill: checkout-errors
start: 2m
setup:
  - fault: chaos service release --service orders --version v2.2.0 --fail 100%

steps:
  - title: Get paged
    view: alerts
    text: |
      You are on call for shop.example.com. That does not mean watching charts all day. Monitoring
      watches them, and sends you a page when users need you.

      The shop is simulated, so you cannot break anything real. Type `wait` in the terminal to let
      time pass until something happens.
    run: wait
    explain: '`wait` skips ahead. It works in drills too, where it stops at the next page.'
    done:
      promql: ALERTS{severity="page", alertstate="firing"} offset 1m
    then: That was a page. Do not change anything yet. First find out what it says.

  - title: Read the page
    view: alerts
    text: |
      An alert is a rule that watches a metric. It is *pending* while its condition is new, and
      *firing* once the condition has lasted. Its `severity` decides who hears of it: `warn` can wait
      until morning, and `page` cannot.

      Type `alerts` to list them.
    run: alerts
    explain: Each line has the state of an alert, its name, and its labels in braces.
    ask: What is the name of the alert with the severity `page`?
    answer: { promql: 'ALERTS{severity="page", alertstate="firing"}', label: alertname }
    then: |
      The error budget is the small share of requests that may fail. This page says that the shop is
      using it up quickly. Like most good pages, it names a symptom and not a cause.

  - title: See what users see
    text: |
      Check that the problem is real, and how far it reaches. Request the product list, and then try
      to buy something:

      ```sh
      curl -i https://shop.example.com/products
      curl -i -X POST https://shop.example.com/checkout
      ```
    run: |
      curl -i https://shop.example.com/products
      curl -i -X POST https://shop.example.com/checkout
    explain: '`curl` sends a request, and `-i` shows the status of the answer. 200 means success, and 500 or more means that the server failed.'
    done: { typed: /checkout, printed: HTTP/1.1 500 }
    ask: How are users affected?
    choices:
      - { wrong: The whole shop is down., why: The product list answered with 200. }
      - { right: 'They can browse, but they cannot buy.', why: That one sentence is what your colleagues need from you first. }
      - { wrong: The shop is only slow., why: 'The checkout answered at once, but with the error 500.' }

  - title: Follow the errors
    dashboard: services
    text: |
      A request passes through several services. It enters at the ingress, which calls web, which
      calls others. When one service fails, all of its callers fail too.

      Type `dashboard services`. A row such as `web -> cart` counts the calls from one service to another.
    run: dashboard services
    explain: A dashboard shows the rate, the errors and the duration of requests. Follow the calls with errors until you reach a service whose own calls have none.
    ask: Which service is the last one in the chain that fails?
    choices:
      - { wrong: web, why: 'web has errors, but so do its calls to orders. Follow them further.' }
      - { right: orders, why: 'Calls to it fail, and none of its own calls do.' }
      - { wrong: ingress, why: 'It is the first in the chain, and passes on the errors of web.' }
    then: The ingress and web only pass on the errors of orders. Restarting them would have changed nothing.

  - title: Open the runbook
    text: |
      Nobody remembers what to do at three in the morning. A runbook lists the steps for an alert,
      with their commands.

      Type `runbook`, followed by the name of the alert that paged you.
    run: runbook ErrorBudgetBurn
    explain: '`runbook` takes the name of an alert or of a runbook. Alone, it lists all runbooks. `[>]` marks the next step.'
    done: { typed: runbook, printed: 'shop-triage:' }
    then: |
      Start every incident this way: read the page, see what users see, follow the errors, and open
      the runbook. The next lesson repairs the shop.

      In a drill, `hint` leads you further, `help` lists the tools, and `man TOOL` explains one.
