package dev.skew.incidents.analysis;

import com.samskivert.mustache.Mustache;
import dev.skew.incidents.document.Documents;
import dev.skew.incidents.document.IncidentDocument;
import dev.skew.incidents.document.IncidentDocument.Event;
import dev.skew.kernel.text.Opening;
import dev.skew.rehearse.incident.ReplayCheck;
import dev.skew.runs.page.HtmlPage;
import dev.skew.runs.result.DisplayText;
import org.jspecify.annotations.Nullable;

/**
 * An incident as one HTML page that loads nothing else. The template calls the methods below, and
 * leaves out the section of each result that is null.
 */
record IncidentPage(
    IncidentDocument incident,
    Opening opening,
    @Nullable Check check,
    @Nullable IncidentReplay replay,
    @Nullable WhatIf whatIf,
    @Nullable RuleCheck ruleCheck) {

  String render() {
    return HtmlPage.report(incident.name(), IncidentPage.class, "incident.mustache", this);
  }

  String todo() {
    return HtmlPage.actions(opening);
  }

  Mustache.Lambda chart() {
    return (body, out) -> {
      double duration = body.context(1) instanceof WhatIf it ? it.duration() : incident.duration();
      body.execute(ReportChart.of((Curve) body.context(), duration, incident), out);
    };
  }

  Mustache.Lambda clock() {
    return (body, out) -> out.write(incident.time(Double.parseDouble(body.execute())));
  }

  /** Formats a unit and an optional number, with a space between them. */
  Mustache.Lambda quantity() {
    return (body, out) -> {
      String[] words = body.execute().split(" ", -1);
      out.write(ReportChart.format(words[1].isEmpty() ? null : Double.valueOf(words[1]), words[0]));
    };
  }

  Mustache.Lambda agreement() {
    return (body, out) -> {
      Boolean agrees = ((ReplayCheck.Comparison) body.context()).agrees();
      out.write(agrees == null ? "not compared" : agrees ? "agrees" : "differs");
    };
  }

  /** The cells with the number and the time of an event. */
  Mustache.Lambda numberAndTime() {
    return (body, out) -> {
      Event event = (Event) body.context();
      String date = event.datetime();
      String offset = DisplayText.shortClock(Documents.nanos(Math.abs(event.offset())));
      String time =
          date == null
              ? (event.offset() < 0 ? "T-" : "T+") + offset
              : date.replace('T', ' ').replaceFirst("(\\.\\d+)?Z$", "");
      out.write("<td>%s</td><td>%s</td>".formatted(event.row() + 1, HtmlPage.escaped(time)));
    };
  }
}
