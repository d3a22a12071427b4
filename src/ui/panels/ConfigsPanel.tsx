import { useId, useMemo, useState } from 'react';
import { configRows, configSubjects, type ConfigRow } from '../../projection/configs/config-rows.ts';
import { setUiState } from '../../app/store/playground-store.ts';
import { waitForInvariants } from '../../app/store/selectors.ts';
import { usePage, usePlayground, usePanelStrings } from '../context/playground-context.tsx';
import { ConfigItem } from './configs/ConfigItem.tsx';
import { describeConfig } from './configs/config-description.ts';
import { keyOf, nameOf } from './configs/subject-names.ts';
import { LegacyBehaviours } from './LegacyBehaviours.tsx';

/** Shows the invariants, then each config's effective value, source, Kafka default and description. */
export function ConfigsPanel() {
  const dictionary = usePanelStrings();
  const strings = dictionary.configs;
  const configs = usePlayground((state) => state.view.configs);
  const topics = usePlayground((state) => state.view.topics);
  const { store } = usePage().playground;
  const chosen = usePlayground((state) => state.uiState.configsOf);
  const [search, setSearch] = useState('');
  const [showsIdle, setShowsIdle] = useState(false);
  const id = useId();
  const subjects = useMemo(() => configSubjects({ configs, topics }), [configs, topics]);
  const subject = subjects.find((one) => keyOf(one) === chosen) ?? subjects[0];
  const rows = useMemo(
    () => (subject === undefined ? [] : configRows({ configs, topics }, subject)),
    [configs, topics, subject],
  );
  const found = rows.filter((row) => matches(row, search, (one) => describeConfig(one, dictionary)));
  const idle = found.filter((row) => !row.obeyed && row.source === 'kafka');
  const shown = showsIdle || search !== '' ? found : found.filter((row) => !idle.includes(row));
  const hasInvariants = usePlayground(waitForInvariants);
  // Wait for the invariants, which would otherwise push the configs down when they arrive.
  if (!hasInvariants) return null;
  return (
    <>
      <LegacyBehaviours />
      <Invariants />
      <section className="sec configs" aria-label={strings.whose}>
        <div className="config-tools">
          <label htmlFor={`${id}-whose`}>{strings.whose}</label>
          <select
            id={`${id}-whose`}
            value={subject === undefined ? '' : keyOf(subject)}
            onChange={(event) => setUiState(store, { configsOf: event.currentTarget.value })}
          >
            {subjects.map((one) => (
              <option key={keyOf(one)} value={keyOf(one)}>
                {nameOf(one, strings)}
              </option>
            ))}
          </select>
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
          {shown.toSorted(byInterest).map((row) => (
            <ConfigItem key={`${chosen} ${row.name}`} row={row} subject={subject ?? { kind: 'cluster' }} />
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
    </>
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

function Invariants() {
  const strings = usePanelStrings();
  const invariants = usePlayground((state) => state.view.invariants);
  const { claims, allowedLoss, oldBugLoss } = strings.invariants;
  const holding = invariants.filter((row) => row.holds).length;
  const isSound = holding === invariants.length;
  const lossNote = usePlayground(({ view }) =>
    isSound && view.lostRecordCount > 0 ? (view.hasLostToOldBug ? oldBugLoss : allowedLoss) : null,
  );
  // A later loss does not expand the section, because that would push the configs down.
  const [cameWithLoss] = useState(lossNote !== null);
  return (
    <details className="sec invariants" open={!isSound || cameWithLoss}>
      <summary data-control={strings.panel.invariants}>
        <h3>
          {strings.panel.invariants}
          <small>{strings.header.invariantsShort(holding, invariants.length)}</small>
        </h3>
      </summary>
      <p className="note">{lossNote ?? strings.header.invariantsHint}</p>
      <ul className="plain-list lights">
        {invariants.map((row) => (
          <li key={row.id} className={row.holds ? 'holds' : 'broken'}>
            <span title={row.id}>{claims[row.id]}</span>
            <b>{row.holds ? strings.panel.holds : strings.panel.broken}</b>
            {row.detail === '' ? null : <p>{row.detail}</p>}
          </li>
        ))}
      </ul>
    </details>
  );
}
