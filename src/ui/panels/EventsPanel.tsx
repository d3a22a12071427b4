import { useMemo, useState } from 'react';
import { partitionOf, subjectOf } from '../../projection/narration/event-subject.ts';
import { importanceOf, narrate } from '../../projection/narration/narrate.ts';
import { plainText } from '../../projection/narration/sentence.ts';
import type { EventView } from '../../projection/view.ts';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { usePaletteHandle } from '../context/palette-handles.ts';
import { clockText } from '../layout/timeline-layout.ts';
import { NarratedSentence } from '../narrator/NarratedSentence.tsx';
import { NO_FILTER, filterLog, type LogFilter } from '../narrator/log.ts';
import { showEvent } from './why/show-step.ts';
import { WhyButton } from './why/WhyButton.tsx';
import { EVENT_SUBJECTS } from '../../projection/event-classes.ts';
import type { Selected } from '../../scenario/links/view-state.ts';
import { eventsOf } from '../subject/subjects.ts';

const SHOWN = 60;

/** Lists a thing's notable events, newest first. Clicking one seeks to it. */
export function EventsPanel({ subject }: { readonly subject: Selected | null }) {
  const { store } = usePage().playground;
  const servers = usePlayground((state) => state.view.run.servers);
  const strings = useStrings();
  const language = usePlayground((state) => state.preferences.language);
  const all = usePlayground((state) => state.view.events);
  // The rest of the view changes with every frame, and matters only along with an event.
  const events = useMemo(() => eventsOf({ ...store.getState().view, events: all }, subject), [store, all, subject]);
  const [filter, setFilter] = useState(NO_FILTER);
  const [max, setMost] = useState(SHOWN);
  const log = useMemo(() => filterLog(servers, events, filter, language), [servers, events, filter, language]);
  const earlier =
    log.length > max ? { count: Math.min(SHOWN, log.length - max), show: () => setMost(max + SHOWN) } : null;
  usePaletteHandle('earlierEvents', earlier);
  if (events.length === 0) return <p className="empty">{strings.panel.noEvents}</p>;
  return (
    <>
      <LogFilters events={events} filter={filter} onChange={(change) => setFilter({ ...filter, ...change })} />
      {log.length === 0 ? (
        <p className="empty">
          {strings.narrator.noneFound}{' '}
          <button type="button" className="link" onClick={() => setFilter(NO_FILTER)}>
            {strings.narrator.showAll}
          </button>
        </p>
      ) : null}
      <ol className="stack events" aria-label={strings.panel.eventsLabel}>
        {log.slice(0, max).map((entry) => (
          <LogLine key={entry.id} entry={entry} movesFocus={subject?.kind !== 'partition'} />
        ))}
      </ol>
      {earlier === null ? null : (
        <button type="button" className="btn events-more" onClick={earlier.show}>
          {strings.narrator.earlier(earlier.count)}
        </button>
      )}
    </>
  );
}

function LogLine({ entry, movesFocus }: { readonly entry: EventView; readonly movesFocus: boolean }) {
  const servers = usePlayground((state) => state.view.run.servers);
  const { playground } = usePage();
  const strings = useStrings();
  const language = usePlayground((state) => state.preferences.language);
  const sentence = narrate(servers, language, entry);
  return (
    <li className={importanceOf(entry.event) === 'headline' ? 'headline' : undefined}>
      <button
        type="button"
        className="event-moment"
        title={strings.narrator.toMoment}
        onClick={() => showEvent(playground, { event: entry, host: null, key: movesFocus ? partitionOf(entry) : null })}
      >
        <span className="mono">{clockText(entry.atUs, 'millis')}</span>
        <span className="event-told">
          <NarratedSentence sentence={sentence} />
        </span>
      </button>
      <WhyButton question={{ kind: 'event', id: entry.id }} about={plainText(sentence)} />
    </li>
  );
}

interface LogFiltersProps {
  readonly events: readonly EventView[];
  readonly filter: LogFilter;
  readonly onChange: (change: Partial<LogFilter>) => void;
}

function LogFilters({ events, filter, onChange }: LogFiltersProps) {
  const strings = useStrings();
  const present = useMemo(() => new Set(events.map(subjectOf)), [events]);
  return (
    <div className="log-filters">
      <input
        type="search"
        value={filter.text}
        placeholder={strings.narrator.logSearch}
        aria-label={strings.narrator.logSearch}
        data-control={strings.narrator.logSearch}
        onChange={(event) => onChange({ text: event.currentTarget.value })}
      />
      <select
        aria-label={strings.narrator.logSubject}
        data-control={strings.narrator.logSubject}
        value={filter.subject ?? ''}
        onChange={(event) =>
          onChange({ subject: EVENT_SUBJECTS.find((one) => one === event.currentTarget.value) ?? null })
        }
      >
        <option value="">{strings.narrator.anySubject}</option>
        {EVENT_SUBJECTS.filter((one) => present.has(one) || one === filter.subject).map((one) => (
          <option key={one} value={one}>
            {strings.narrator.subjects[one]}
          </option>
        ))}
      </select>
    </div>
  );
}
