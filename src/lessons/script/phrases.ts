import { withParticle } from '../../projection/narration/particles.ts';
import type { LocalizedText } from '../format/lesson.ts';
import { inOneLanguage } from '../../scenario/format/localized.ts';

/** The blanks that a menu can fill. */
export type SlotName = 'partition' | 'topic' | 'broker' | 'machine' | 'group' | 'client' | 'count' | 'config' | 'value';
export type Slots = Readonly<Partial<Record<SlotName, string | number>>>;

/** An expression and the sentences that say it, with the same blanks, such as `$broker`. */
export interface Phrase extends LocalizedText {
  readonly source: string;
}

const SLOT = /\$([a-z]+)/g;
const LITERAL = String.raw`-?\d+(?:\.\d+)?|"(?:[^"\\\p{Cc}]|\\["\\nt])*"`;

/** Returns the blanks of a text, in order. */
export function slotNamesIn(text: string): readonly SlotName[] {
  return Array.from(text.matchAll(SLOT), ([, name]) => name as SlotName);
}

export function fillSource({ source }: Phrase, slots: Slots): string {
  return source.replaceAll(SLOT, (_, name: SlotName) => JSON.stringify(slots[name] ?? ''));
}

/** The inverse of `fillSource`. Returns null if the expression has another form. */
export function matchSource(phrase: Phrase, source: string): Slots | null {
  const pattern = phrase.source.replaceAll(/[()[\]|]/g, '\\$&').replaceAll(SLOT, () => `(${LITERAL})`);
  const literals = new RegExp(`^${pattern}$`, 'u').exec(source)?.slice(1);
  if (literals === undefined) return null;
  const values = literals.map((one) => (one.startsWith('"') ? (JSON.parse(one) as string) : Number(one)));
  const slots: Slots = Object.fromEntries(slotNamesIn(phrase.source).map((name, i) => [name, values[i]]));
  return fillSource(phrase, slots) === source ? slots : null;
}

/** The nouns for the prefixes of the servers' host names. A goal is worded without a cluster to look them up in. */
const SERVER_NOUNS: Readonly<Record<string, LocalizedText>> = {
  b: { en: 'broker', ko: '브로커' },
  c: { en: 'controller', ko: '컨트롤러' },
  zk: { en: 'ZooKeeper server', ko: '주키퍼 서버' },
};

/** Returns the value of a blank as the stage names it, such as "broker 1" for the machine `b1`. */
export function slotWords(name: SlotName, value: Slots[SlotName]): LocalizedText {
  const [, prefix = '', id] = (name === 'machine' ? /^(b|c|zk)(\d+)$/.exec(String(value)) : null) ?? [];
  const noun = SERVER_NOUNS[prefix];
  return noun === undefined ? inOneLanguage(String(value)) : { en: `${noun.en} ${id}`, ko: `${noun.ko} ${id}` };
}

export function fillWords(text: LocalizedText, slots: Slots): LocalizedText {
  const fill = (language: 'en' | 'ko'): string =>
    text[language].replaceAll(/\$([a-z]+)(\([가-힣]+\)[가-힣])?/g, (_, name: SlotName, particle?: string) => {
      const words = slotWords(name, slots[name])[language];
      return particle === undefined ? words : withParticle(words, particle);
    });
  return { en: fill('en'), ko: fill('ko') };
}
