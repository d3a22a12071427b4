import { partitionOf, subjectOf, type EventSubject } from '../../projection/narration/event-subject.ts';
import { importanceOf, narrate } from '../../projection/narration/narrate.ts';
import { plainText, type Language } from '../../projection/narration/sentence.ts';
import type { EventView } from '../../projection/view.ts';
import type { Servers } from '../../engine/metadata/hosts.ts';

/** What the reader looks for; null and empty: whatever it is. */
export interface LogFilter {
  readonly subject: EventSubject | null;
  readonly host: string | null;
  readonly partition: string | null;
  readonly text: string;
}

export const EVERYTHING: LogFilter = { subject: null, host: null, partition: null, text: '' };

/** The events worth a sentence that the reader looks for, the newest first. */
export function logOf(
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
