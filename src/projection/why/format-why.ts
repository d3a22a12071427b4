import { narrate } from '../narration/narrate.ts';
import type { Sentence } from '../narration/sentence.ts';
import type { DisplayEvent } from '../view.ts';
import { whyEnglish } from './why-en.ts';
import { whyKorean } from './why-ko.ts';
import type { WhyFact, WhySubject } from './why-view.ts';
import type { Servers } from '../../engine/metadata/hosts.ts';
import { catalog, type Language } from '../../engine/kernel/language.ts';

const TEMPLATES = catalog({ en: whyEnglish, ko: whyKorean });

/** Formats a fact as one sentence. */
export function formatFact(servers: Servers, language: Language, fact: WhyFact): Sentence {
  const { facts, events, command } = TEMPLATES[language](servers);
  if (fact.type === 'command') return command(fact.command);
  if (fact.type !== 'event') return (facts[fact.type] as (fact: WhyFact) => Sentence)(fact);
  const short = events[fact.event.type] as ((event: DisplayEvent, host: string) => Sentence) | undefined;
  return short === undefined ? narrate(servers, language, fact) : short(fact.event, fact.host);
}

/** Formats the question as a heading. */
export function formatSubject(servers: Servers, language: Language, subject: WhySubject): Sentence {
  if (subject.type === 'event') return narrate(servers, language, subject);
  return (TEMPLATES[language](servers).subjects[subject.type] as (subject: WhySubject) => Sentence)(subject);
}
