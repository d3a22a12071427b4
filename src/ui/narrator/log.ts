import { subjectOf } from '../../projection/narration/event-subject.ts';
import { importanceOf, narrate } from '../../projection/narration/narrate.ts';
import { plainText } from '../../projection/narration/sentence.ts';
import type { EventView } from '../../projection/view.ts';
import type { Servers } from '../../engine/metadata/hosts.ts';
import type { EventSubject } from '../../projection/event-classes.ts';
import type { Language } from '../../engine/kernel/language.ts';

/** The event log filter. Null and empty values match everything. */
export interface LogFilter {
  readonly subject: EventSubject | null;
  readonly text: string;
}

export const NO_FILTER: LogFilter = { subject: null, text: '' };

/** Returns the notable events that match the filter, newest first. */
export function filterLog(
  servers: Servers,
  events: readonly EventView[],
  { subject, text }: LogFilter,
  language: Language,
): readonly EventView[] {
  const wanted = text.trim().toLowerCase();
  return events
    .filter(
      (entry) =>
        importanceOf(entry.event) !== 'quiet' &&
        (subject === null || subjectOf(entry) === subject) &&
        (wanted === '' ||
          plainText(narrate(servers, language, entry))
            .toLowerCase()
            .includes(wanted)),
    )
    .toReversed();
}
