import { useEffect, useState } from 'react';
import { usePage, useStrings, usePlayground } from '../context/playground-context.tsx';
import type { RecentRun, RecentRunsAction } from '../../runtime/api/recent-runs.ts';
import { Modal } from '../components/Modal.tsx';
import { clockText } from '../layout/timeline-layout.ts';
import { setUiState } from '../../app/store/playground-store.ts';
import { scenarioOfRun, scenarioText } from '../../scenario/links/exported-scenario.ts';
import { saveFile } from '../interactions/save-file.ts';
import type { IconName } from '../components/icons.ts';
import { Icon } from '../components/Icon.tsx';
import { NameField } from './NameField.tsx';

/** Lists the runs stored in this browser, with actions to open, rename, save and delete them. */
export function RecentRunsDialog() {
  const { session } = usePage().playground;
  const strings = useStrings().runs;
  const [runs, setRuns] = useState<readonly RecentRun[] | null | 'loading'>('loading');
  useEffect(() => void session.recentRuns({ type: 'list' }).then(setRuns), [session]);
  const act = (action: RecentRunsAction): void => void session.recentRuns(action).then(setRuns);
  return (
    <Modal title={strings.title}>
      <p className="note">
        {runs === 'loading' ? strings.loading : runs === null ? strings.unavailable : strings.hint}
      </p>
      {runs === 'loading' || runs === null ? null : (
        <ul className="branch-list">
          {runs.map((recent) => (
            <RunRow key={recent.id} recent={recent} act={act} />
          ))}
        </ul>
      )}
    </Modal>
  );
}

function RunRow({ recent, act }: { readonly recent: RecentRun; readonly act: (action: RecentRunsAction) => void }) {
  const { playground } = usePage();
  const strings = useStrings().runs;
  const language = usePlayground((state) => state.preferences.language);
  const [draft, setDraft] = useState<string | null>(null);
  const [isConfirming, setConfirming] = useState(false);
  const { id, run, isOpen, openedAtMs, commandCount, branchCount } = recent;
  const name = recent.name === '' ? run.scenario.title[language] : recent.name;
  const details = [
    ...(isOpen
      ? [strings.isOpen]
      : openedAtMs === null
        ? []
        : [new Date(openedAtMs).toLocaleString(language, { dateStyle: 'medium', timeStyle: 'short' })]),
    strings.details(clockText(run.momentUs, 'seconds'), commandCount, branchCount),
  ];
  const open = (): void => {
    setUiState(playground.store, { dialog: null });
    playground.reopenRun(recent);
  };
  const rename = (): void => {
    if (draft !== null) act({ type: 'rename', id, name: draft.trim() });
    setDraft(null);
  };
  const save = (): void => {
    const scenario = scenarioOfRun(run);
    saveFile(`${scenario.name}.json`, new Blob([scenarioText(scenario)], { type: 'application/json' }));
  };
  const iconButton = (icon: IconName, label: string, press: () => void) => (
    <button type="button" className="btn icon ghost" onClick={press} aria-label={`${label}: ${name}`} title={label}>
      <Icon name={icon} size={13} />
    </button>
  );
  return (
    <li aria-current={isOpen}>
      <span className="branch-name">
        {draft === null ? (
          <b>{name}</b>
        ) : (
          <NameField label={strings.name} draft={draft} setDraft={setDraft} done={rename} />
        )}
        <small>{details.join(' · ')}</small>
      </span>
      {isOpen ? null : (
        <button type="button" className="btn" onClick={open} aria-label={`${strings.open}: ${name}`}>
          {strings.open}
        </button>
      )}
      {iconButton('pencil', strings.rename, () => setDraft(recent.name))}
      {iconButton('save', strings.save, save)}
      {isOpen ? null : isConfirming ? (
        <button
          type="button"
          className="btn"
          autoFocus
          onClick={() => act({ type: 'delete', id })}
          onBlur={() => setConfirming(false)}
        >
          {strings.confirmRemove}
        </button>
      ) : (
        iconButton('cross', strings.remove, () => setConfirming(true))
      )}
    </li>
  );
}
