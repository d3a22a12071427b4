import { useMemo, useState } from 'react';
import { EVENT_SUBJECTS, partitionOf, subjectOf } from '../../projection/narration/event-subject.ts';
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

const SHOWN = 60;

/** Lists the notable events, newest first. Clicking one seeks to it. */
export function EventsPanel() {
  const servers = usePlayground((state) => state.view.run.servers);
  const words = useStrings();
  const language = usePlayground((state) => state.preferences.language);
  const events = usePlayground((state) => state.view.events);
  const [filter, setFilter] = useState(NO_FILTER);
  const [most, setMost] = useState(SHOWN);
  const log = useMemo(() => filterLog(servers, events, filter, language), [servers, events, filter, language]);
  const earlier =
    log.length > most ? { count: Math.min(SHOWN, log.length - most), show: () => setMost(most + SHOWN) } : null;
  usePaletteHandle('earlierEvents', earlier);
  if (events.length === 0) return <p className="empty">{words.panel.noEvents}</p>;
  return (
    <>
      <LogFilters events={events} filter={filter} onChange={(change) => setFilter({ ...filter, ...change })} />
      {log.length === 0 ? (
        <p className="empty">
          {words.narrator.noneFound}{' '}
          <button type="button" className="link" onClick={() => setFilter(NO_FILTER)}>
            {words.narrator.showAll}
          </button>
        </p>
      ) : null}
      <ol className="stack events" aria-label={words.panel.eventsLabel}>
        {log.slice(0, most).map((told) => (
          <LogLine key={told.id} told={told} />
        ))}
      </ol>
      {earlier === null ? null : (
        <button type="button" className="btn events-more" onClick={earlier.show}>
          {words.narrator.earlier(earlier.count)}
        </button>
      )}
    </>
  );
}

function LogLine({ told }: { readonly told: EventView }) {
  const servers = usePlayground((state) => state.view.run.servers);
  const { playground } = usePage();
  const words = useStrings();
  const language = usePlayground((state) => state.preferences.language);
  const sentence = narrate(servers, language, told);
  return (
    <li className={importanceOf(told.event) === 'headline' ? 'headline' : undefined}>
      <button
        type="button"
        className="event-moment"
        title={words.narrator.toMoment}
        onClick={() => showEvent(playground, { event: told, host: told.host, key: partitionOf(told) })}
      >
        <span className="mono">{clockText(told.atUs, 'millis')}</span>
        <span className="event-told">
          <NarratedSentence sentence={sentence} />
        </span>
      </button>
      <WhyButton question={{ kind: 'event', id: told.id }} about={plainText(sentence)} />
    </li>
  );
}

interface LogFiltersProps {
  readonly events: readonly EventView[];
  readonly filter: LogFilter;
  readonly onChange: (change: Partial<LogFilter>) => void;
}

function LogFilters({ events, filter, onChange }: LogFiltersProps) {
  const words = useStrings();
  const present = useMemo(
    () => ({
      subjects: new Set(events.map(subjectOf)),
      hosts: [...new Set(events.map((told) => told.host))].toSorted(),
      partitions: [...new Set(events.flatMap((told) => partitionOf(told) ?? []))].toSorted(),
    }),
    [events],
  );
  return (
    <div className="log-filters">
      <input
        type="search"
        value={filter.text}
        placeholder={words.narrator.logSearch}
        aria-label={words.narrator.logSearch}
        data-control={words.narrator.logSearch}
        onChange={(event) => onChange({ text: event.currentTarget.value })}
      />
      <select
        aria-label={words.narrator.logSubject}
        data-control={words.narrator.logSubject}
        value={filter.subject ?? ''}
        onChange={(event) =>
          onChange({ subject: EVENT_SUBJECTS.find((one) => one === event.currentTarget.value) ?? null })
        }
      >
        <option value="">{words.narrator.anySubject}</option>
        {EVENT_SUBJECTS.filter((one) => present.subjects.has(one) || one === filter.subject).map((one) => (
          <option key={one} value={one}>
            {words.narrator.subjects[one]}
          </option>
        ))}
      </select>
      <Names
        label={words.narrator.logMachine}
        any={words.narrator.anyMachine}
        names={present.hosts}
        chosen={filter.host}
        onChoose={(host) => onChange({ host })}
      />
      <Names
        label={words.narrator.logPartition}
        any={words.narrator.anyPartition}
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
