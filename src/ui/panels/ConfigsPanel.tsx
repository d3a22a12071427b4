import { useMemo, useState, type ReactNode } from 'react';
import {
  configRows,
  configSubjects,
  type ConfigRow,
  type ConfigSubject,
} from '../../projection/configs/config-rows.ts';
import type { View } from '../../projection/view.ts';
import { currentRequest } from '../../app/store/inspected.ts';
import { waitForInvariants } from '../../app/store/selectors.ts';
import type { Selected } from '../../scenario/links/view-state.ts';
import { usePlayground, usePanelStrings } from '../context/playground-context.tsx';
import { ConfigItem } from './configs/ConfigItem.tsx';
import { describeConfig } from './configs/config-description.ts';
import { nameOf } from './configs/subject-names.ts';
import { hostsOf, partitionsOf } from '../subject/subjects.ts';
import { useDerived } from '../subject/use-subject.ts';
import { InvariantsFold } from './Invariants.tsx';
import { LegacyBehaviours } from './LegacyBehaviours.tsx';

interface ConfigsPanelProps {
  readonly subject: Selected | null;
  /** This is shown for a thing without configs. */
  readonly fallback: ReactNode;
}

/** Shows the configs that apply to a thing. Those of the whole cluster follow its legacy behaviours and invariants. */
export function ConfigsPanel({ subject, fallback }: ConfigsPanelProps) {
  const owners = useDerived(({ view }) => configOwners(view, subject));
  const request = usePlayground(currentRequest);
  // Each request for a config starts a new list.
  const [seen, setSeen] = useState({ request, count: 0 });
  if (seen.request !== request) setSeen({ request, count: seen.count + 1 });
  // Wait for the invariants, which would otherwise push the configs down when they arrive.
  if (!usePlayground(waitForInvariants)) return null;
  const [first] = owners;
  if (first === undefined) return fallback;
  return (
    <>
      {subject === null && request?.config === undefined ? (
        <>
          <LegacyBehaviours />
          <InvariantsFold />
        </>
      ) : null}
      <ConfigList key={seen.count} owners={owners} first={first} edited={request?.config} />
    </>
  );
}

/** Returns whose configs apply to a thing. Only a group can have several, one for each member. */
function configOwners(view: View, subject: Selected | null): readonly ConfigSubject[] {
  const topic = subject?.kind === 'topic' ? subject.topic : partitionsOf(view, subject)[0]?.topic;
  const hosts = subject?.kind === 'machine' || subject?.kind === 'group' ? (hostsOf(view, subject) ?? []) : [];
  return configSubjects(view).filter((owner) => {
    if (owner.kind === 'cluster') return subject === null || subject.kind === 'quorum';
    if (owner.kind === 'topic') return owner.topic === topic;
    if (owner.kind === 'client') return hosts.includes(owner.name);
    return view.brokers.some(({ brokerId, host }) => brokerId === owner.brokerId && hosts.includes(host));
  });
}

interface ConfigListProps {
  readonly owners: readonly ConfigSubject[];
  readonly first: ConfigSubject;
  /** The name of the config to open for editing. */
  readonly edited: string | undefined;
}

/** Lists each config's effective value, source, Kafka default and description. */
function ConfigList({ owners, first, edited }: ConfigListProps) {
  const dictionary = usePanelStrings();
  const strings = dictionary.configs;
  const configs = usePlayground((state) => state.view.configs);
  const topics = usePlayground((state) => state.view.topics);
  const [chosen, setChosen] = useState('');
  const [search, setSearch] = useState(edited ?? '');
  const [showsIdle, setShowsIdle] = useState(false);
  const subject = owners.find((one) => nameOf(one, strings) === chosen) ?? first;
  const name = nameOf(subject, strings);
  const rows = useMemo(() => configRows({ configs, topics }, subject), [configs, topics, subject]);
  const found = rows.filter((row) => matches(row, search, (one) => describeConfig(one, dictionary)));
  const idle = found.filter((row) => !row.obeyed && row.source === 'kafka');
  const shown = showsIdle || search !== '' ? found : found.filter((row) => !idle.includes(row));
  const sorted = shown.toSorted((a, b) => Number(b.name === edited) - Number(a.name === edited) || byInterest(a, b));
  return (
    <section className="sec configs" aria-label={`${strings.whose} ${name}`}>
      <div className="config-tools">
        <span>{strings.whose}</span>
        {owners.length === 1 ? (
          <b>{name}</b>
        ) : (
          <select aria-label={strings.whose} value={name} onChange={(event) => setChosen(event.currentTarget.value)}>
            {owners.map((one) => (
              <option key={nameOf(one, strings)}>{nameOf(one, strings)}</option>
            ))}
          </select>
        )}
        <div data-control={strings.search}>
          <input
            type="search"
            aria-label={strings.search}
            placeholder={strings.searchHint}
            value={search}
            spellCheck={false}
            onChange={(event) => setSearch(event.currentTarget.value)}
          />
          <small role="status">{strings.shown(shown.length, rows.length)}</small>
        </div>
      </div>
      <ul className="config-list">
        {sorted.map((row) => (
          <ConfigItem
            key={`${name} ${row.name}`}
            row={row}
            subject={subject}
            startsOpen={row.name === edited && search === edited}
          />
        ))}
      </ul>
      {rows.length > 0 && found.length === 0 ? <p className="note">{strings.nothingFound}</p> : null}
      {search !== '' || idle.length === 0 ? null : (
        <button
          type="button"
          className="btn low"
          data-control={strings.idleOnes}
          aria-expanded={showsIdle}
          onClick={() => setShowsIdle(!showsIdle)}
        >
          {showsIdle ? strings.hideIdle : strings.showIdle(idle.length)}
        </button>
      )}
    </section>
  );
}

/** Sorts overridden configs first and unsupported ones last. */
function byInterest(a: ConfigRow, b: ConfigRow): number {
  const rank = (row: ConfigRow): number => (row.source !== 'kafka' ? 0 : row.obeyed ? 1 : 2);
  return rank(a) - rank(b) || (a.name < b.name ? -1 : 1);
}

function matches(row: ConfigRow, search: string, meaning: (row: ConfigRow) => string): boolean {
  const wanted = search.trim().toLowerCase();
  return wanted === '' || row.name.includes(wanted) || (row.obeyed && meaning(row).toLowerCase().includes(wanted));
}
