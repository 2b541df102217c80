import { expect, it } from "vitest";
import { complete, EMPTY, type Line, press, prefilled } from "./line";

const type = (line: Line, keys: readonly string[], history: readonly string[] = []) =>
  keys.reduce((now, key) => press(now, key, history), line);

const shown = ({ text, cursor }: Line) => `${text.slice(0, cursor)}|${text.slice(cursor)}`;

it("supports the usual shell editing keys", () => {
  const line = type(EMPTY, ["etcdctl --nodes etcd-3,etcd-4", "\x17"]);
  expect(shown(line)).toBe("etcdctl --nodes etcd-3,|");
  expect(shown(type(line, ["\x7f", "\x01", "x", "\x1b[C", "\x1b[3~"]))).toBe(
    "xe|cdctl --nodes etcd-3",
  );
});

it("replaces a placeholder with the next key", () => {
  const line = prefilled("chaos raft promote --nodes $MAJORITY --force");
  expect(shown(line)).toBe("chaos raft promote --nodes $MAJORITY| --force");
  expect(shown(type(line, ["e", "t"]))).toBe("chaos raft promote --nodes et| --force");
  expect(shown(type(line, ["\x7f"]))).toBe("chaos raft promote --nodes | --force");
  expect(shown(type(line, ["\x1b[D", "x"]))).toBe("chaos raft promote --nodes $MAJORITx|Y --force");
});

it("recalls history and returns to the line being typed", () => {
  const history = ["date", "ntpq -p", "date -u", "help"];
  const up = "\x1b[A";
  expect(type(EMPTY, [up, up], history).text).toBe("date -u");
  expect(type(EMPTY, [up, up, up, up, up, "\x1b[B"], history).text).toBe("ntpq -p");
  expect(type(EMPTY, [up, "\x1b[B"], history).text).toBe("");
  expect(type(EMPTY, ["ss", up, up, "\x1b[B", "\x1b[B"], history).text).toBe("ss");
});

it("completes a word to the candidates' common prefix", () => {
  const line = type(EMPTY, ["ssh et"]);
  expect(shown(complete(line, 4, ["etcd-3"]))).toBe("ssh etcd-3 |");
  expect(shown(complete(line, 4, ["etcd-4", "etcd-3"]))).toBe("ssh etcd-|");
  expect(shown(complete(line, 4, ["etc/"]))).toBe("ssh etc/|");
  expect(complete(line, 4, [])).toBe(line);
});
