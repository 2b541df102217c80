import { useState } from "react";
import { copyText } from "../base/copy-text";

/** Returns whether the text has been copied, and a function that copies it. */
export function useCopy(text: string): readonly [isCopied: boolean, copy: () => void] {
  const [copied, setCopied] = useState<string>();
  return [
    copied === text,
    () => {
      void copyText(text).then(() => {
        setCopied(text);
      });
    },
  ];
}
