import type { Page } from "playwright-core";

/** What is wider than its pane, and text that is cut off with neither a scroll bar nor a title. */
export function clipped(page: Page): Promise<string[]> {
  return overflowing(page, "[title], .xterm, [href='#view']");
}

/** The same, but a title is no excuse, and no label may end in an ellipsis. */
export async function cutLabels(page: Page): Promise<string[]> {
  return [...(await overflowing(page, ".xterm, [href='#view']")), ...(await shortened(page))];
}

/** Labels that a style, a script or a closed list of options has shortened. */
function shortened(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const visible = (selector: string) =>
      [...document.querySelectorAll(selector)].filter((each) => each.checkVisibility());
    const ruler = document.createElement("canvas").getContext("2d");
    const isOptionCut = (select: HTMLSelectElement) => {
      const { fontSize, fontFamily, paddingLeft, paddingRight } = getComputedStyle(select);
      const room = select.clientWidth - parseFloat(paddingLeft) - parseFloat(paddingRight);
      Object.assign(ruler ?? {}, { font: `${fontSize} ${fontFamily}` });
      return (ruler?.measureText(select.selectedOptions[0]?.text ?? "").width ?? 0) > room + 1;
    };
    const labels = [
      ...visible("body *").filter(
        (each) =>
          getComputedStyle(each).textOverflow === "ellipsis" && each.scrollWidth > each.clientWidth,
      ),
      // Elsewhere, an ellipsis can mean that a button asks first, or that work goes on.
      ...visible("svg text, [aria-label=Picture] *, [aria-label='Service graph'] *").filter(
        (each) => each.childElementCount === 0 && each.textContent.endsWith("…"),
      ),
      ...visible("select")
        .filter((each) => each instanceof HTMLSelectElement)
        .filter(isOptionCut)
        .flatMap((select) => [...select.selectedOptions]),
    ];
    return labels.map((each) => `shortened: ${each.textContent.trim()}`);
  });
}

/** @param excused selects the elements whose text may be cut off */
function overflowing(page: Page, excused: string): Promise<string[]> {
  return page.evaluate((excuse) => {
    const SLACK = 2;
    const all = (selector: string) => [...document.querySelectorAll(selector)];
    const spills = (inner: DOMRect, outer: DOMRect, axis: "X" | "Y") =>
      axis === "X"
        ? inner.left < outer.left - SLACK || inner.right > outer.right + SLACK
        : inner.top < outer.top - SLACK || inner.bottom > outer.bottom + SLACK;

    const isCut = (text: Node, axis: "X" | "Y") => {
      const range = document.createRange();
      range.selectNode(text);
      const box = range.getBoundingClientRect();
      for (let pane = text.parentElement; pane && box.width > 0; pane = pane.parentElement) {
        const overflow = getComputedStyle(pane)[`overflow${axis}`];
        // A pane of one pixel holds text for screen readers.
        if (overflow === "auto" || overflow === "scroll" || pane.offsetWidth === 1) {
          return false;
        }
        if (overflow !== "visible" || pane.tagName === "SECTION") {
          if (spills(box, pane.getBoundingClientRect(), axis)) {
            return true;
          }
        }
      }
      return false;
    };

    const found = [
      ...all("html, main, nav")
        .filter((each) => each.scrollWidth > each.clientWidth)
        .map((each) => `${each.localName} scrolls sideways`),
      ...all(".xterm-screen, .uplot, [aria-label='Service graph'] ul")
        .filter((each) => !each.closest("section[data-open=false]"))
        .filter((each) => {
          const pane = each.closest("section, main")?.getBoundingClientRect() ?? new DOMRect();
          const box = each.getBoundingClientRect();
          return spills(box, pane, "X") || (!each.matches(".uplot") && spills(box, pane, "Y"));
        })
        .map((each) => `${each.classList[0]?.replace(/^_sheet.*/, "map")} exceeds its pane`),
    ];
    const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    for (let text = texts.nextNode(); text; text = texts.nextNode()) {
      const words = text.textContent?.trim();
      const parent = text.parentElement;
      if (words && parent?.checkVisibility() && !parent.closest(excuse)) {
        if (isCut(text, "X") || isCut(text, "Y")) {
          found.push(`cut off: ${words}`);
        }
      }
    }
    return found;
  }, excused);
}
