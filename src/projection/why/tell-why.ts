import { narrate } from '../narration/narrate.ts';
import type { Language, Sentence } from '../narration/sentence.ts';
import type { ToldEvent } from '../view.ts';
import { whyEnglish } from './why-english.ts';
import { whyKorean } from './why-korean.ts';
import type { WhyFact, WhySubject } from './why-view.ts';
import type { WhyWords } from './words.ts';
import type { Servers } from '../../engine/metadata/hosts.ts';

const WORDS: Readonly<Record<Language, (servers: Servers) => WhyWords>> = { en: whyEnglish, ko: whyKorean };

/** Formats a fact as one sentence. */
export function tellFact(servers: Servers, language: Language, fact: WhyFact): Sentence {
  const { facts, events, command } = WORDS[language](servers);
  if (fact.type === 'command') return command(fact.command);
  if (fact.type !== 'event') return (facts[fact.type] as (fact: WhyFact) => Sentence)(fact);
  const short = events[fact.event.type] as ((event: ToldEvent, host: string) => Sentence) | undefined;
  return short === undefined ? narrate(servers, language, fact) : short(fact.event, fact.host);
}

/** Formats the question as a heading. */
export function tellSubject(servers: Servers, language: Language, subject: WhySubject): Sentence {
  if (subject.type === 'event') return narrate(servers, language, subject);
  return (WORDS[language](servers).subjects[subject.type] as (subject: WhySubject) => Sentence)(subject);
}
