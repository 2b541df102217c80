/** A handbook page, ready for embedding. */
export interface HandbookPage {
  readonly title: string;
  readonly html: string;
}

/** Extracts a page's content and turns each command block into a button. */
export function handbookPage(document: string): HandbookPage {
  const page = new DOMParser().parseFromString(document, "text/html");
  page.querySelectorAll("pre.type").forEach((block) => {
    const button = page.createElement("button");
    button.type = "button";
    button.title = "Paste into the terminal without running";
    button.append(...block.childNodes);
    block.replaceWith(button);
  });
  return { title: page.title, html: page.querySelector("main")?.innerHTML ?? "" };
}

/** Resolves a link relative to a page; undefined if it leaves the handbook. */
export function resolveLink(
  href: string,
  page: string,
): { page: string; anchor: string } | undefined {
  const here = new URL(`/operations/${page}`, "http://handbook");
  const to = new URL(href, page ? here : "http://handbook/operations");
  const name = /^\/operations\/?([^/]*)$/.exec(to.pathname)?.[1];
  return to.origin === here.origin && name !== undefined
    ? { page: name, anchor: to.hash.slice(1) }
    : undefined;
}
