import { expect, it } from "vitest";
import { answersWith, type Item } from "./answers";

function item(name: Item["item"], source: Item["source"], points: number): Item {
  return { item: name, area: "response", title: "", points, source, evidence: "", next: "" };
}

it("keeps the other answers and omits measured items", () => {
  const playbooks = item("playbooks", "answered", 2);
  const items = [
    playbooks,
    item("post-mortems", "answered", 1),
    item("training", "measured", 4),
    item("phantom-writes", "open", 0),
  ];
  expect(answersWith(items, playbooks, 3)).toEqual({ playbooks: 3, "post-mortems": 1 });
});
