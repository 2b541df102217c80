import { styleNonce } from "../../base/style-nonce";

/** Runs `work` and adds the CSP nonce to the style elements that it creates. */
export function withNonce(work: () => void): void {
  const nonce = styleNonce();
  const create = Reflect.get(document, "createElement") as (...args: unknown[]) => HTMLElement;
  Reflect.set(document, "createElement", (...args: unknown[]) => {
    const element = Reflect.apply(create, document, args);
    if (element instanceof HTMLStyleElement) {
      element.nonce = nonce;
    }
    return element;
  });
  try {
    work();
  } finally {
    Reflect.deleteProperty(document, "createElement");
  }
}
