lesson: mitigation
title: Mitigate, escalate and tell users
summary: Keep the shop usable while another company repairs what you cannot.
system: ../online-shop.yaml
drill: healthy-pods
start: 3m
setup:
  - { at: 90s, fault: chaos service slow --service reviews --factor 100 }

steps:
  - title: Find what is slow
    dashboard: services
    text: |
      Product pages have become slow, and nobody has released anything. Type `dashboard services`, and
      look at the calls that web makes. Their p99 is the time within which 99 of 100 calls end.
    run: dashboard services
    explain: The section *Dependencies* has a row for each pair of a caller and the service that it calls.
    ask: Which service does web wait for?
    choices:
      - { wrong: cart, why: The calls to cart are quick. Compare the p99 of the rows that begin with web. }
      - { right: reviews, why: Its p99 is far above that of the other calls. }
      - { wrong: The ingress, why: 'The ingress calls web, so it is the one that waits for web.' }
    then: Another company runs reviews. You can neither restart it nor roll it back.

  - title: Choose your words
    text: Users should hear from you early, before you have a repair. Otherwise they keep retrying, and call support.
    ask: Which update helps them most?
    choices:
      - { wrong: The p99 from web to reviews is two seconds., why: 'It is true, but users cannot tell what it means for them.' }
      - { wrong: Everything will be fixed in five minutes., why: 'You do not know that. Promise the next update, and not the repair.' }
      - right: Product pages are slow, but orders work. We are working on it. Next update in 15 minutes.
        why: It states the impact, the status, and when they will hear more.

  - title: Tell users
    text: |
      Post an update with `status-update`. Give the `--impact` (none, partial or major), the `--status`
      (investigating, identified, monitoring or resolved), the time until the `--next` update, and your own words.
    run: status-update --impact partial --status identified --next 15m 'Product pages are slow, but orders work.'
    explain: Only some pages are affected, and you know why. The debrief of a drill sets the three values beside what was true. It does not grade your words.
    done: { typed: status-update, printed: 'status update posted:' }

  - title: Mitigate
    dashboard: services
    text: |
      To mitigate is to reduce the harm without removing the cause. A product page works without its
      reviews, but web waits two seconds before it gives up on them.

      Set the variable `REVIEWS_TIMEOUT` of web to `200ms`, and `wait`.
    run: kubectl set env deployment/web REVIEWS_TIMEOUT=200ms
    explain: web then shows the product without reviews after a fifth of a second. This is safe only because the call is optional.
    done:
      did: chaos kube --object deployment/web
      promql: |
        sum(rate(http_server_request_duration_seconds_sum{http_route="/products"}[75s]))
          / sum(rate(http_server_request_duration_seconds_count{http_route="/products"}[75s])) < 0.5
    then: Pages are quick again, although reviews is as slow as before. You have gained time.

  - title: Escalate
    text: |
      Asking for help is part of the job. To escalate is to hand a problem to the team that can repair
      it, with the evidence that you have.

      `man escalate` lists the teams. Report reviews to the right one, and `wait` for the repair.
    run: escalate vendor --service reviews --evidence 'calls from web take over 2s, and nothing changed on our side'
    explain: '`vendor` is the provider of an external service. `escalate status` shows the replies.'
    done:
      did: chaos escalate --team vendor
      promql: absent(app_server_address_error_type:calls:rate2m{server_address="reviews", error_type!=""} > 1)
    then: The provider has repaired its service. An incident ends when you have also removed your workaround and told users that it is over.
