import type { Command } from '../../engine/world/command.ts';
import type { Sentence } from '../narration/sentence.ts';
import type { DisplayEvent } from '../view.ts';
import type { HighWatermarkFact, WhyFact, WhySubject } from './why-view.ts';

type StateFact = Exclude<WhyFact, { readonly type: 'event' | 'command' }>;

/** The explanation templates of one language. A missing template is a type error. */
export interface WhyTemplates {
  /** Templates for the question in the heading. */
  readonly subjects: {
    readonly [Type in WhySubject['type']]: (subject: Extract<WhySubject, { readonly type: Type }>) => Sentence;
  };
  readonly facts: {
    readonly [Type in StateFact['type']]: (fact: Extract<StateFact, { readonly type: Type }>) => Sentence;
  };
  /** Shorter templates for events in a causal chain. Other events use the narration templates. */
  readonly events: {
    readonly [Type in DisplayEvent['type']]?: (
      event: Extract<DisplayEvent, { readonly type: Type }>,
      host: string,
    ) => Sentence;
  };
  readonly command: (command: Command) => Sentence;
}

/** The templates that explain a high watermark. */
export interface HighWatermarkTemplates {
  readonly highWatermarkAt: WhyTemplates['subjects']['highWatermarkAt'];
  readonly facts: Pick<WhyTemplates['facts'], HighWatermarkFact['type']>;
}

/** Formats a duration as `6 s` or `1.5 s`, with a non-breaking space. */
export function seconds(ms: number): string {
  return `${Math.round(ms / 100) / 10}\u00a0s`;
}

const US_PER_MS = 1000;

/** Formats a time as `00:25.900`, like the timeline. */
export function clock(atUs: number): string {
  const ms = Math.floor(atUs / US_PER_MS);
  const two = (value: number): string => String(value).padStart(2, '0');
  return `${two(Math.floor(ms / 60_000))}:${two(Math.floor(ms / 1000) % 60)}.${String(ms % 1000).padStart(3, '0')}`;
}
