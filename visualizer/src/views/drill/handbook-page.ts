/** A page for people on call, ready to stand in this one. */
export interface HandbookPage {
  readonly title: string;
  readonly html: string;
}

/** Takes the text out of a page of the server, and makes a button of each block that is typed. */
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

/** Where a link of a page leads, seen from the page; undefined for what is not in the handbook. */
export function target(href: string, page: string): { page: string; anchor: string } | undefined {
  const here = new URL(`/operations/${page}`, "http://handbook");
  const to = new URL(href, page ? here : "http://handbook/operations");
  const name = /^\/operations\/?([^/]*)$/.exec(to.pathname)?.[1];
  return to.origin === here.origin && name !== undefined
    ? { page: name, anchor: to.hash.slice(1) }
    : undefined;
}
