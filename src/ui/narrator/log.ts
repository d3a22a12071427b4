import { partitionOf, subjectOf, type EventSubject } from '../../projection/narration/event-subject.ts';
import { importanceOf, narrate } from '../../projection/narration/narrate.ts';
import { plainText, type Language } from '../../projection/narration/sentence.ts';
import type { EventView } from '../../projection/view.ts';
import type { Servers } from '../../engine/metadata/hosts.ts';

/** The event log filter. Null and empty values match everything. */
export interface LogFilter {
  readonly subject: EventSubject | null;
  readonly host: string | null;
  readonly partition: string | null;
  readonly text: string;
}

export const NO_FILTER: LogFilter = { subject: null, host: null, partition: null, text: '' };

/** Returns the notable events that match the filter, newest first. */
export function filterLog(
  servers: Servers,
  events: readonly EventView[],
  { subject, host, partition, text }: LogFilter,
  language: Language,
): readonly EventView[] {
  const wanted = text.trim().toLowerCase();
  return events
    .filter(
      (told) =>
        importanceOf(told.event) !== 'quiet' &&
        (subject === null || subjectOf(told) === subject) &&
        (host === null || told.host === host) &&
        (partition === null || partitionOf(told) === partition) &&
        (wanted === '' ||
          plainText(narrate(servers, language, told))
            .toLowerCase()
            .includes(wanted)),
    )
    .toReversed();
}
