import { MantineProvider } from "@mantine/core";
import type { ComponentProps, ReactNode } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test, vi } from "vitest";
import type { Schema } from "../../api/client";
import type { Draft } from "./draft";
import { EpisodePlot } from "./episode-plot";
import { HistoryIncidents } from "./history-incidents";
import { HistoryRules } from "./history-rules";
import { Review } from "./review";
import { withGuesses } from "./review-file";
import type { Question } from "./review-file";

const TIME = "2024-06-03T00:00:00Z";
const QUESTION: Question = {
  alert: "MirrorBehind",
  description: '14 episodes on host="<b>"',
  pages: 14,
  episodeCount: 14,
  episodes: [],
  pagerTitles: ["[FIRING:1] MirrorBehind"],
  example: {
    title: "mirror_delay_seconds",
    series: "{}",
    fromMillis: 0,
    stepMillis: 60_000,
    firingFromMillis: 60_000,
    firingToMillis: 120_000,
    values: [1, 108, null, 1],
    threshold: 30,
  },
  entries: { real: "", "early-warning": "", noise: "" },
};

/** These have only the fields that 1.1.0 stored. */
const HISTORY: Schema<"TuningHistory"> = {
  source: "week.om",
  from: TIME,
  to: TIME,
  laterFrom: null,
  pageBudgetPerWeek: 2,
  incidents: [],
  probableIncidents: [],
};
const TALLY = { incidents: 1, caught: 1, medianSeconds: 0, falsePages: 4, falsePagesPerWeek: 2 };
const OPTION = { expr: "x > 9", for: "0s", label: "> 9", current: false, recommended: false };
const RULE_HISTORY: Schema<"RuleHistory"> = {
  tested: true,
  reasons: [],
  notes: [],
  whole: TALLY,
  recorded: null,
  options: [{ ...OPTION, earlier: TALLY, later: null }],
  charts: [],
};

test("the review starts with one question, its chart and its keys", () => {
  const html = review({ questions: [QUESTION, { ...QUESTION, alert: "Second" }] });

  expect(html).toContain("Question 1 of 2");
  expect(html).toContain("host=&quot;&lt;b&gt;&quot;");
  expect(html).toContain("In the pager: [FIRING:1] MirrorBehind");
  expect(html).toContain("An episode of mirror_delay_seconds");
  expect(html.match(/(?<=aria-keyshortcuts=")./g)?.join("")).toBe("brens");
  expect(html).not.toMatch(/Second|Download/);
});

test("a question shows its guess, and its chart marks the incidents", () => {
  const incidents = [{ fromMillis: 60_000, toMillis: 120_000, title: "mirror lost" }];
  const example = { ...QUESTION.example, incidents };
  const html = review({ questions: [{ ...QUESTION, guess: "real", example }] });

  expect(html).toMatch(/guess: <b>Real<\/b>.*Accept the remaining guesses/);
  expect(html).toContain("(mirror lost)");
  expect(review({ questions: [{ ...QUESTION, guess: null }] })).not.toContain("guess");
});

test("accepting the guesses keeps answers, skips and questions without a guess", () => {
  const guessed = { ...QUESTION, guess: "noise" } as const;
  const marks = [undefined, undefined, "real", undefined] as const;

  expect(withGuesses([guessed, guessed, guessed, QUESTION], marks, 1)).toEqual([
    undefined,
    "noise",
    "real",
    undefined,
  ]);
});

test("the file can be downloaded after its last question is answered", () => {
  expect(review({ questions: [] }, "version: 1")).toContain("Download the file");
});

test.each([[[]], [[null]], [[1, 1]]])("the values %j can be drawn", (values) => {
  const example = { ...QUESTION.example, values, threshold: null };

  expect(render(<EpisodePlot example={example} />)).not.toMatch(/NaN|Infinity|threshold<\//);
});

test("a result of 1.1.0 has its rules and no review", () => {
  expect(review(HISTORY)).not.toContain("Review");
  expect(rules("noisy", RULE_HISTORY)).toContain("1 of 1 incident, 2 false pages per week");
});

test("a rule shows its lead time, undecided pages, losses and additional rule", () => {
  const whole = { ...TALLY, medianLeadSeconds: 14_400, undecidedPages: 4 };
  const html = rules("undecided", {
    ...RULE_HISTORY,
    whole,
    options: [{ ...OPTION, earlier: whole, later: null, givesUp: "1 early warning" }],
    additionalRule: { alert: "Jump", expr: "x > 2", for: "5m", caveats: ["it adapts"], whole },
    episodeCounts: { real: 0, "early-warning": 1, noise: 0, undecided: 4 },
  });

  expect(html).toContain(">undecided<");
  expect(html).toContain("1 of 1 incident, 4h ahead, 4 undecided notifications<");
  expect(html).toContain("<td>4h ahead</td>");
  expect(html).toContain("Episodes: 1 early warning, 4 undecided");
  expect(html).toContain("gives up 1 early warning");
  expect(html).toMatch(/alert: Jump\nexpr: x &gt; 2\nfor: 5m.*it adapts/s);
});

test("an incident that may concern other rules has no severity", () => {
  const incidents = [{ from: TIME, to: TIME, title: "Office network down", caughtBy: [] }];

  expect(render(<HistoryIncidents incidents={incidents} />)).toContain(
    '<span class="dim">caught by none of these rules',
  );
});

function review(history: ComponentProps<typeof Review>["history"], earlier = ""): string {
  const form = { draft: {} as Draft, change: vi.fn(), onStarted: vi.fn() };
  return render(<Review history={history} earlier={earlier} {...form} />);
}

function rules(verdict: "noisy" | "undecided", history: Schema<"RuleHistory">): string {
  const rule = { name: "A", verdict, history } as Schema<"JudgedRule">;
  return render(<HistoryRules history={HISTORY} rules={[rule]} />);
}

function render(content: ReactNode): string {
  return renderToStaticMarkup(<MantineProvider>{content}</MantineProvider>);
}
