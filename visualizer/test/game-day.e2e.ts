import { readFileSync } from "node:fs";
import type { Page } from "playwright-core";
import { expect } from "vitest";
import type { Schema } from "../src/api/client";
import type { Alerts } from "../src/state/marks";
import { a11yViolations, type Open, screenshot, soakTest } from "./browser";
import { clipped } from "./clipping";
import { ADMIN_TOKEN, hostSkew } from "./hosting";
import { callApi } from "./server";
import { join } from "./team";
import { enter, focusTerminal, screen } from "./terminal";

/** The etcd process of one member is killed. */
const INCIDENT = { drill: "member-down", seed: 3, hosted: true };
const MARKUP = "<img src=x> **one** member is down";

interface Hosted {
  id: string;
  token: string;
  trainerToken: string;
}

/** The trainer, a commander, an operator, and a communicator on a small screen. */
type Team = Record<"trainer" | "ada" | "bo" | "cy", Page>;

const click = (page: Page, name: string | RegExp, role: "button" | "tab" | "menuitem" = "button") =>
  page.getByRole(role, { name, exact: true }).click();
const list = (page: Page, name: string) => page.getByRole("list", { name }).getByRole("listitem");
const messages = (page: Page) =>
  page.getByRole("log", { name: "Incident channel" }).getByRole("listitem");
const hears = (page: Page, hasText: string | RegExp) =>
  messages(page).filter({ hasText }).first().waitFor();
const feedHas = (page: Page, hasText: RegExp) =>
  list(page, "Feed").filter({ hasText }).first().waitFor();

async function say(page: Page, text: string): Promise<void> {
  await page.getByLabel("Message to the channel").fill(text);
  await page.keyboard.press("Enter");
}

async function changeRole(page: Page, role: string, button: string): Promise<void> {
  await click(page, "Team", "tab");
  await page.getByRole("group", { name: role }).getByRole("button", { name: button }).click();
}

async function inspect(page: Page, name: string, withAxe = false): Promise<void> {
  await screenshot(page, `game-day-${name}`);
  await expect.poll(() => clipped(page), { message: name, timeout: 10_000 }).toEqual([]);
  if (withAxe) {
    expect.soft(await a11yViolations(page), name).toEqual([]);
  }
}

async function gather(open: Open, server: string, { id, trainerToken }: Hosted): Promise<Team> {
  const trainer = await open(`/sandboxes/${id}/drill`, {
    server,
    token: trainerToken,
    width: 1440,
  });
  const path = (await trainer.getByLabel("Trainee link").inputValue()).replace(server, "");
  const ada = await open(path, { server, width: 1440 });
  await join(ada, "ada");
  await ada.getByText("The trainer runs the clock.").waitFor();
  expect(await ada.getByRole("button", { name: /Skip|Finish/ }).count()).toBe(0);

  const bo = await open(path, { server });
  await bo.getByLabel("Your name").fill("ada");
  await click(bo, "Join");
  await bo.getByRole("alert").getByText("ada").waitFor();
  await inspect(bo, "join", true);
  await join(bo, "bo");

  const cy = await open(path, { server, width: 1024 });
  await join(cy, "cy");

  await changeRole(bo, "Commander", "Take");
  await changeRole(bo, "Commander", "Hand over");
  await click(bo, "ada", "menuitem");
  await changeRole(bo, "Operators", "Take");
  await changeRole(cy, "Communicator", "Take");
  return { trainer, ada, bo, cy };
}

/** Returns the member that is down. */
async function investigate({ trainer, ada, bo, cy }: Team): Promise<string> {
  await click(trainer, "Start drill");
  await click(trainer, "Skip to the page");
  await screen(trainer).getByText("] PAGE ").first().waitFor();
  await click(trainer, "Pause drill");
  await ada.getByRole("button", { name: "Acknowledge" }).first().click();
  await focusTerminal(bo);
  await enter(bo, `promql 'up{job="etcd"} == 0'`, "=> 0");
  await list(trainer, "Who is here")
    .filter({ hasText: /bo.*promql/ })
    .waitFor();
  await say(bo, MARKUP);
  await hears(ada, MARKUP);

  await trainer.getByLabel("Send as").selectOption("Stakeholder");
  await say(trainer, "Are customers affected?");
  await click(trainer, "Give the next hint");
  await hears(ada, /trainer hint/i);
  await trainer.getByLabel("Send as").selectOption("Hint");
  await say(trainer, "Count the members.");
  await hears(ada, /trainer hint.*Count the members/i);
  await focusTerminal(cy);
  await enter(
    cy,
    "status-update --impact none --status identified --next 10m No customer is affected",
    "posted",
  );
  await inspect(cy, "communicator");
  await click(cy, /^Channel: \d unread$/);
  await hears(cy, /Support stakeholder.*Are customers affected/);
  await inspect(cy, "communicator-channel");

  const cause = await trainer.getByRole("region", { name: "Hidden cause" }).innerText();
  expect(cause).toContain("crash etcd-");
  return /etcd-\d/.exec(cause)?.[0] ?? "";
}

/** Closes a tab, and opens its address, which has no token, in a new one. */
async function reopen(page: Page): Promise<Page> {
  const next = await page.context().newPage();
  await page.close();
  await next.goto(page.url());
  return next;
}

/** The server stores the message, but its reply is lost. */
async function sayWithoutReply(page: Page, text: string): Promise<void> {
  let posts = 0;
  await page.route("**/drill/channel*", async (route) => {
    if (route.request().method() === "POST" && posts++ === 0) {
      await route.fetch();
      return route.abort();
    }
    return route.continue();
  });
  await say(page, text);
  await expect.poll(() => posts).toBe(2);
  await list(page, "Unsent messages").waitFor({ state: "detached" });
}

soakTest(
  "a trainer and three trainees play an incident across a crash of the server",
  async ({ open }) => {
    const skew = await hostSkew();
    const server = skew.directUrl;
    const hosted = await skew.asAdmin<Hosted>("POST", "/api/course/attempts", INCIDENT);
    const team = await gather(open, server, hosted);
    const { trainer, ada, cy } = team;
    const node = await investigate(team);

    const bo = await reopen(team.bo);
    await sayWithoutReply(ada, "Restart it");
    await click(trainer, "Resume drill");
    await focusTerminal(bo);
    await enter(bo, `ssh ${node} sudo systemctl restart etcd; echo status $?`, "status 0");
    await click(trainer, "Pause drill");
    await ada.getByText("The clock is paused.").waitFor();
    const acknowledged = await messages(ada).allTextContents();
    await skew.kill();
    await say(cy, "Is anyone there?");
    await list(cy, "Unsent messages").getByText("Retrying").waitFor();
    await skew.start();

    await trainer.reload();
    await hears(trainer, /cy.*Is anyone there/);
    const restored = await messages(trainer).allTextContents();
    expect(restored.slice(0, acknowledged.length)).toEqual(acknowledged);
    expect(restored.filter((text) => /Restart it|anyone there/.test(text))).toHaveLength(2);
    expect(await list(trainer, "People").allTextContents()).toEqual([
      "ada commander",
      "bo operator",
      "cy communicator",
    ]);
    await feedHas(trainer, /typed\s*bo promql/);
    await feedHas(trainer, /change\s*bo /);
    await feedHas(trainer, /fault.*kill the server process/);
    const { acknowledged: pages } = await skew.asAdmin<Alerts>(
      "GET",
      `/api/sandboxes/${hosted.id}/alerts`,
      undefined,
    );
    expect(Object.values(pages).map(({ by }) => by)).toContain("ada");
    await inspect(trainer, "trainer", true);
    await click(ada, "Team", "tab");
    await click(ada, "Show command");
    await ada.getByText(`skew connect '${server}/sandboxes/${hosted.id}/drill#token=`).waitFor();
    await inspect(ada, "commander", true);
    await inspect(bo, "operator");

    await enter(bo, `claim crash ${node}; echo claimed $?`, "claimed 0");
    await click(trainer, "End drill…");
    await click(trainer, "End drill");
    await ada.getByText(`crash ${node} correct`).first().waitFor();
    await list(ada, "Incident timeline").first().waitFor();
    await inspect(ada, "debrief");
    const download = ada.waitForEvent("download");
    await click(ada, "Download postmortem");
    expect(readFileSync(await (await download).path(), "utf8")).toContain(
      "| hint | trainer | Count the members.",
    );
    await trainer.goto(`${server}/course?tab=trainees#token=${ADMIN_TOKEN}`);
    for (const name of ["ada", "bo", "cy"]) {
      await trainer.getByRole("rowheader", { name, exact: true }).waitFor();
    }
    const progress = await skew.asAdmin<Schema<"TraineeProgress">>(
      "GET",
      "/api/course/trainees/cy",
      undefined,
    );
    expect(progress.gameDays).toBe(1);
  },
);

soakTest("a trainer tries a seat in a shop drill, and stays its trainer", async ({ open }) => {
  const order = { drill: "checkouts-refused", seed: 7, hosted: true };
  const { id, trainerToken } = await callApi<Hosted>("/api/course/attempts", "", order);
  const desk = await open(`/sandboxes/${id}/drill`, { token: trainerToken, width: 1440 });
  const link = await desk.getByLabel("Trainee link").inputValue();
  await desk.getByText("Nobody has joined.").waitFor();
  await inspect(desk, "shop-start");
  const ada = await desk.context().newPage();
  await ada.goto(link);
  await join(ada, "ada");
  await ada.goto("about:blank");
  await ada.goto(link);
  await join(ada);
  await changeRole(ada, "Operators", "Take");
  await changeRole(ada, "Operators", "Give up");
  await ada.getByText("Operators: nobody").waitFor();

  const trainer = await reopen(desk);
  await click(trainer, "Skip to the page");
  await ada.getByRole("button", { name: "Acknowledge" }).first().waitFor();
  await focusTerminal(ada);
  await enter(ada, "kubectl rollout undo deploy/mailer", "rolled back");
  await trainer.getByLabel("Command", { exact: true }).fill("chaos node pause --nodes postgres-1");
  await click(trainer, "Run");
  for (const kind of [/\dfault/, /\dharmless/, /\dchange\s*ada/, /\dcomplication/]) {
    await feedHas(trainer, kind);
  }
  await click(trainer, "Pause drill");
  for (const width of [1440, 1280, 1024]) {
    for (const [role, page] of Object.entries({ trainer, ada })) {
      await page.setViewportSize({ width, height: 800 });
      await page.emulateMedia({ colorScheme: width === 1280 ? "dark" : "light" });
      await inspect(page, `shop-${role}-${width}`, width === 1280);
    }
  }

  await click(trainer, "New link for ada");
  await click(trainer, "New link");
  const { pathname, hash } = new URL(await trainer.getByLabel("Link of ada").inputValue());
  await (await open(pathname + hash)).getByText("ada (you)").waitFor();
});

soakTest(
  "a trainer withdraws links, and an erased guest leaves an open channel",
  async ({ open }) => {
    const skew = await hostSkew();
    const server = skew.directUrl;
    const { id, trainerToken } = await skew.asAdmin<Hosted>(
      "POST",
      "/api/course/attempts",
      INCIDENT,
    );
    await skew.asAdmin("PUT", "/api/people/ann", { role: "trainee" });
    const account = await skew.asAdmin<{ token: string }>("POST", "/api/people/ann/tokens", {});
    const trainer = await open(`/sandboxes/${id}/drill`, {
      server,
      token: trainerToken,
      width: 1440,
    });
    const linkIn = (label: string) => trainer.getByLabel(label, { exact: true }).inputValue();
    const first = await linkIn("Trainee link");

    const ann = await open(first.replace(server, ""), { server, width: 1440 });
    await ann.getByLabel("Your name").fill("Ann");
    await click(ann, "Join");
    await ann.getByText("ann has an account; sign in").waitFor();
    await ann.getByText("I have an account").click();
    await ann.getByLabel("Token", { exact: true }).fill(account.token);
    await inspect(ann, "sign-in", true);
    await click(ann, "Sign in");
    await expect.poll(() => ann.getByLabel("Your name").inputValue()).toBe("ann");
    await join(ann);

    const cy = await open(first.replace(server, ""), { server, width: 1440 });
    await join(cy, "cy");
    await say(cy, "Wrong room");
    await hears(ann, "Wrong room");
    const poll = await ann.waitForResponse(/drill\/channel/);
    expect(await poll.json()).toMatchObject({ partial: true, messages: [] });

    await click(trainer, "Withdraw the links of cy");
    await screenshot(trainer, "game-day-confirmation");
    await click(trainer, "Withdraw");
    await cy.getByText("your link was withdrawn").waitFor();
    await inspect(cy, "withdrawn");
    await click(trainer, "New link for trainees");
    await click(trainer, "New link");
    await expect.poll(() => linkIn("Trainee link")).not.toBe(first);
    await inspect(trainer, "withdrawn-desk", true);
    await click(trainer, "New link for cy");
    await click(trainer, "New link");
    await cy.goto(await linkIn("Link of cy"));
    await cy.getByText("cy (you)").waitFor();
    await cy.goto(first);
    await cy.getByText("your link was withdrawn").waitFor();

    await click(trainer, "End drill…");
    await click(trainer, "End drill");
    await list(ann, "Incident timeline").filter({ hasText: "Wrong room" }).waitFor();
    await skew.asAdmin("DELETE", "/api/people/cy", undefined);
    await expect.poll(() => ann.getByText("Wrong room").count()).toBe(0);
  },
);
