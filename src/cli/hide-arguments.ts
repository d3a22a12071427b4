import { existsSync } from 'node:fs';
import { shown } from '../scenario/format/schema.ts';

/** After one of these, any word can be a password, or a part of one that a space has split off. */
const SECRET_OPTION = /^--(sasl-user|configs?)(=|$)/;
/** The start of a word up to where a value may follow: `NAME:`, `NAME=`, JSON, `-p`, or an option or PEM header and a space. */
const BEFORE_VALUE = /^(-[a-z]|-[^\s:=]*\s|(?![a-z]:[\\/])[^:={\n]*[:={\n])(?=.)/is;
/** A longer word may be a key that was passed in place of its file. */
const MAX_SHOWN_CHARS = 255;

/**
 * Returns an error message without the arguments that could be secrets. A mistyped command line puts them anywhere, so
 * their shape and position decide, and not the option that received them.
 */
export function hideArguments(message: string, args: readonly string[]): string {
  const secretsFrom = args.findIndex((word) => SECRET_OPTION.test(word));
  const words = args.flatMap((argument, index) => {
    const attachedValue = /^--[^=]+=(.+)/s.exec(argument)?.slice(1) ?? [];
    return [argument, ...attachedValue].map((word) => ({ word, index }));
  });
  let text = message;
  for (const { word, index } of words.toSorted((a, b) => b.word.length - a.word.length)) {
    const start = BEFORE_VALUE.exec(word)?.[0] ?? (word.length > MAX_SHOWN_CHARS ? '' : null);
    const followsSecret = secretsFrom >= 0 && index > secretsFrom;
    if ((start === null && !followsSecret) || existsSync(word)) continue;
    const hidden = followsSecret ? `[argument ${index + 1}]` : `${start}[hidden]`;
    for (const quoted of [`'${word}'`, JSON.stringify(word), shown(word)])
      text = text.replaceAll(quoted, () => `'${hidden}'`);
    // Without quotes, a plain word or one such as orders:6 may be a part of the message itself.
    if (start !== null && /[^\d:]/.test(word.slice(start.length))) text = text.replaceAll(word, () => hidden);
  }
  return text;
}
