import { useMemo, useState } from 'react';
import { partitionOf, subjectOf } from '../../projection/narration/event-subject.ts';
import { importanceOf, narrate } from '../../projection/narration/narrate.ts';
import { plainText } from '../../projection/narration/sentence.ts';
import type { EventView } from '../../projection/view.ts';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { usePaletteHandle } from '../context/palette-handles.ts';
import { clockText } from '../layout/timeline-layout.ts';
import { NarratedSentence } from '../narrator/Narrator.tsx';
import { NO_FILTER, filterLog, type LogFilter } from '../narrator/log.ts';
import { showEvent } from './why/show-step.ts';
import { WhyButton } from './why/WhyButton.tsx';
import { EVENT_SUBJECTS } from '../../projection/event-classes.ts';

const SHOWN = 60;

/** Lists the notable events, newest first. Clicking one seeks to it. */
export function EventsPanel() {
  const servers = usePlayground((state) => state.view.run.servers);
  const strings = useStrings();
  const language = usePlayground((state) => state.preferences.language);
  const events = usePlayground((state) => state.view.events);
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
          <LogLine key={entry.id} entry={entry} />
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

function LogLine({ entry }: { readonly entry: EventView }) {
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
        onClick={() => showEvent(playground, { event: entry, host: entry.host, key: partitionOf(entry) })}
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
  const present = useMemo(
    () => ({
      subjects: new Set(events.map(subjectOf)),
      hosts: [...new Set(events.map((entry) => entry.host))].toSorted(),
      partitions: [...new Set(events.flatMap((entry) => partitionOf(entry) ?? []))].toSorted(),
    }),
    [events],
  );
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
        {EVENT_SUBJECTS.filter((one) => present.subjects.has(one) || one === filter.subject).map((one) => (
          <option key={one} value={one}>
            {strings.narrator.subjects[one]}
          </option>
        ))}
      </select>
      <Names
        label={strings.narrator.logMachine}
        any={strings.narrator.anyMachine}
        names={present.hosts}
        chosen={filter.host}
        onChoose={(host) => onChange({ host })}
      />
      <Names
        label={strings.narrator.logPartition}
        any={strings.narrator.anyPartition}
        names={present.partitions}
        chosen={filter.partition}
        onChoose={(partition) => onChange({ partition })}
      />
    </div>
  );
}

interface NamesProps {
  readonly label: string;
  readonly any: string;
  readonly names: readonly string[];
  readonly chosen: string | null;
  readonly onChoose: (name: string | null) => void;
}

function Names({ label, any, names, chosen, onChoose }: NamesProps) {
  return (
    <select
      aria-label={label}
      data-control={label}
      value={chosen ?? ''}
      onChange={(event) => onChoose(event.currentTarget.value === '' ? null : event.currentTarget.value)}
    >
      <option value="">{any}</option>
      {names.map((name) => (
        <option key={name} value={name}>
          {name}
        </option>
      ))}
    </select>
  );
}
