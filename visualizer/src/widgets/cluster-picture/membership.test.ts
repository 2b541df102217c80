import { describe, expect, it } from "vitest";
import type { Machine } from "../../state/cluster-map";
import { memberNotes } from "./membership";
import { summary } from "./summary";
import { node } from "./test-node";

const member = (name: string, members: string, more: Partial<Machine> = {}, singletons = "") =>
  node(name, [], {
    role: "pekko",
    member: {
      status: members === "" ? "not joined" : "up",
      leader: members.startsWith(name),
      members: members.split(" ").filter(Boolean),
      singletons: singletons.split(" ").filter(Boolean),
    },
    ...more,
  });

const notesOf = (nodes: Machine[]) =>
  [...memberNotes(nodes).values()].map((notes) =>
    notes.map(({ text, isWarning }) => (isWarning ? `${text}!` : text)).join(", "),
  );

describe("the membership of a cluster", () => {
  it("names the singleton of a healthy cluster, which a node has yet to join", () => {
    const nodes = [member("a", "a b", {}, "billing"), member("b", "a b"), member("c", "")];

    expect(notesOf(nodes)).toEqual(["runs billing", "", ""]);
    expect(summary(nodes)).toBe("3 nodes · singleton on a");
  });

  it("tells a dead member from one that has been removed", () => {
    const nodes = [
      member("a", "a b", { misses: ["b"] }),
      node("b", [], { role: "pekko", status: "down" }),
      node("c", [], { role: "pekko", status: "down" }),
    ];

    expect(notesOf(nodes)).toEqual(["cannot reach 1!", "still a member!", ""]);
  });

  it("shows a split brain although no node misses another", () => {
    const nodes = [
      member("a", "a", {}, "billing"),
      member("b", "b c", {}, "billing"),
      member("c", "b c"),
    ];

    expect(notesOf(nodes)).toEqual([
      "billing duplicated!, in a cluster of 1!",
      "billing duplicated!, in a cluster of 2!",
      "in a cluster of 2!",
    ]);
    expect(summary(nodes)).toBe("3 nodes · 2 clusters · singletons on a and b");
  });

  it("does not count the singleton or the view of a paused node", () => {
    const nodes = [
      member("a", "a b", { status: "paused" }, "billing"),
      member("b", "b", {}, "billing"),
    ];

    expect(notesOf(nodes)).toEqual(["", "runs billing"]);
  });
});
