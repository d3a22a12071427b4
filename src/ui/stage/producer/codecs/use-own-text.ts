import { useState } from 'react';
import { MAX_TEXT_LENGTH } from '../../../../app/codecs/sample-values.ts';
import type { PlaygroundStore } from '../../../../app/store/playground-store.ts';
import { usePage } from '../../../context/playground-context.tsx';

/** The text outlasts a visit to another level. It is not in the store, so it never enters a link or a file. */
const textOfPage = new WeakMap<PlaygroundStore, string>();

/** Returns the text on which the user compares the codecs, and a function that replaces it. */
export function useOwnText(): readonly [string, (text: string) => void] {
  const { store } = usePage().playground;
  const [text, setText] = useState(() => textOfPage.get(store) ?? '');
  const write = (written: string): void => {
    const kept = written.slice(0, MAX_TEXT_LENGTH);
    textOfPage.set(store, kept);
    setText(kept);
  };
  return [text, write];
}
