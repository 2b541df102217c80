import { expect, it } from "vitest";
import { forkOf, titleOf } from "./branches";

const crash = {
  name: "first-crash",
  at: 30.0005,
  command: "chaos node crash --nodes a",
  text: "cut the power (on a)",
};
const typed = {
  name: "command-0",
  at: 90,
  command: "chaos network heal",
  text: "sudo iptables -F",
};

it("forks before the first difference", () => {
  const fork = forkOf({ command: "chaos clear", at: 60, without: [typed, crash] });

  expect(fork).toEqual({
    at: "30000ms",
    with: [{ command: "chaos clear", at: "60000ms" }],
    without: ["command-0", "first-crash"],
  });
});

it("forks at the selected time if nothing is removed", () => {
  expect(forkOf({ command: "", at: 60, without: [] })).toEqual({
    at: "60000ms",
    with: [],
    without: [],
  });
});

it("names a branch by its changes", () => {
  expect(titleOf({ command: "chaos clear", at: 60, without: [crash, typed] })).toBe(
    "without “cut the power (on a)”, without “sudo iptables -F”, with “chaos clear”",
  );
  expect(titleOf({ command: "", at: 60, without: [] })).toBe("no changes");
});
