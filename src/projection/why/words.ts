import type { Command } from '../../engine/world/command.ts';
import type { Sentence } from '../narration/sentence.ts';
import type { ToldEvent } from '../view.ts';
import type { WaterFact, WhyFact, WhySubject } from './why-view.ts';

type StateFact = Exclude<WhyFact, { readonly type: 'event' | 'command' }>;

/** All that an answer says, in one language. A missing fact is a type error. */
export interface WhyWords {
  /** What is asked, as a heading. */
  readonly subjects: {
    readonly [Type in WhySubject['type']]: (subject: Extract<WhySubject, { readonly type: Type }>) => Sentence;
  };
  readonly facts: {
    readonly [Type in StateFact['type']]: (fact: Extract<StateFact, { readonly type: Type }>) => Sentence;
  };
  /** Events as links of a chain, shorter than the narrator has them; what is absent is told in his words. */
  readonly events: {
    readonly [Type in ToldEvent['type']]?: (
      event: Extract<ToldEvent, { readonly type: Type }>,
      host: string,
    ) => Sentence;
  };
  readonly command: (command: Command) => Sentence;
}

/** The part of it that the lens needs with the first picture. */
export interface WaterWords {
  readonly waterStands: WhyWords['subjects']['waterStands'];
  readonly facts: Pick<WhyWords['facts'], WaterFact['type']>;
}

/** `6 s`, `1.5 s`, in one piece. */
export function seconds(ms: number): string {
  return `${Math.round(ms / 100) / 10}\u00a0s`;
}

const US_PER_MS = 1000;

/** `00:25.900`, as the timeline has it. */
export function clock(atUs: number): string {
  const ms = Math.floor(atUs / US_PER_MS);
  const two = (value: number): string => String(value).padStart(2, '0');
  return `${two(Math.floor(ms / 60_000))}:${two(Math.floor(ms / 1000) % 60)}.${String(ms % 1000).padStart(3, '0')}`;
}
