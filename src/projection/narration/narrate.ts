import { isFailure } from '../../engine/machine/exit-code.ts';
import { english } from './narration-en.ts';
import { korean } from './narration-ko.ts';
import type { Sentence } from './sentence.ts';
import { registeredBroker } from './format.ts';
import type { EventView, DisplayEvent } from '../view.ts';
import type { Servers } from '../../engine/metadata/hosts.ts';
import { classOf, type Importance } from '../event-classes.ts';
import { catalog, type Language } from '../../engine/kernel/language.ts';

const TEMPLATES = catalog({ en: english, ko: korean });

/** Describes an event in the given language. The page and the command line share this function. */
export function narrate(servers: Servers, language: Language, entry: Pick<EventView, 'event' | 'host'>): Sentence {
  const template = TEMPLATES[language](servers)[entry.event.type] as (event: DisplayEvent, host: string) => Sentence;
  return template(entry.event, entry.host);
}

export function importanceOf(event: DisplayEvent): Importance {
  // A broker's session expiry is the cause of the failover that follows.
  if (event.type === 'ZooKeeperSessionClosed' && event.expired && registeredBroker(event) !== null) return 'headline';
  // The abort has its own headline.
  if (event.type === 'RecordsFailed' && event.error === 'TransactionAbortedException') return 'line';
  if (event.type === 'ProcessExited' && (isFailure(event.code) || event.isByCommand === true)) return 'headline';
  return classOf({ event }).importance;
}
