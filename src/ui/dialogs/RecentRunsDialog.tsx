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

export function RecentRunsDialog() {
  return (
    <Modal help="learn/runs" title={useStrings().runs.title}>
      <RecentRuns />
    </Modal>
  );
}

/** Lists the runs stored in this browser, with actions to open, rename, save and delete them. */
export function RecentRuns() {
  const { session } = usePage().playground;
  const strings = useStrings().runs;
  const [runs, setRuns] = useState<readonly RecentRun[] | null | 'loading'>('loading');
  // The list becomes available when this tab takes over from another.
  const storage = usePlayground((state) => state.status?.storage);
  useEffect(() => void session.recentRuns({ type: 'list' }).then(setRuns), [session, storage]);
  const act = (action: RecentRunsAction): void => void session.recentRuns(action).then(setRuns);
  if (runs === 'loading' || runs === null)
    return <p className="note">{runs === null ? strings.unavailable : strings.loading}</p>;
  return (
    <>
      <ul className="recent-runs">
        {runs.map((recent) => (
          <RunRow key={recent.id} recent={recent} act={act} />
        ))}
      </ul>
      <p className="note">{strings.hint}</p>
    </>
  );
}

function RunRow({ recent, act }: { readonly recent: RecentRun; readonly act: (action: RecentRunsAction) => void }) {
  const { playground } = usePage();
  const strings = useStrings().runs;
  const language = usePlayground((state) => state.preferences.language);
  const [draft, setDraft] = useState<string | null>(null);
  const [nowMs] = useState(Date.now);
  const [isConfirming, setConfirming] = useState(false);
  const { id, run, isOpen, openedAtMs, commandCount, branchCount } = recent;
  const ownName = recent.name || run.intro?.title;
  const name = ownName || run.scenario.title[language];
  const details = strings.details({
    brokers: run.scenario.cluster.brokers.length,
    time: clockText(run.momentUs, 'seconds'),
    commands: commandCount,
    branches: branchCount,
  });
  const open = (): void => (isOpen ? setUiState(playground.store, { dialog: null }) : playground.reopenRun(recent));
  const rename = (): void => {
    if (draft !== null) act({ type: 'rename', id, name: draft.trim() });
    setDraft(null);
  };
  const save = (): void => {
    const scenario = scenarioOfRun(ownName ? { ...run, intro: { title: ownName, note: run.intro?.note ?? '' } } : run);
    saveFile(`${scenario.name}.json`, new Blob([scenarioText(scenario)], { type: 'application/json' }));
  };
  const iconButton = (icon: IconName, label: string, press: () => void) => (
    <button
      type="button"
      className="btn icon ghost small"
      onClick={press}
      aria-label={`${label}: ${name}`}
      title={label}
    >
      <Icon name={icon} size={13} />
    </button>
  );
  return (
    <li aria-current={isOpen}>
      {draft === null ? (
        <button type="button" className="run-name" onClick={open} aria-label={`${strings.open}: ${name}`}>
          {name}
        </button>
      ) : (
        <NameField label={strings.name} draft={draft} setDraft={setDraft} done={rename} />
      )}
      <small className="run-age">
        {isOpen ? strings.isOpen : openedAtMs === null ? '' : ageText(nowMs - openedAtMs, language)}
      </small>
      <small>{details}</small>
      <span className="run-actions">
        {isConfirming ? (
          <button
            type="button"
            className="btn small"
            autoFocus
            onClick={() => act({ type: 'delete', id })}
            onBlur={() => setConfirming(false)}
          >
            {strings.confirmRemove}
          </button>
        ) : (
          <>
            {iconButton('pencil', strings.rename, () => setDraft(recent.name))}
            {iconButton('save', strings.save, save)}
            {isOpen ? null : iconButton('cross', strings.remove, () => setConfirming(true))}
          </>
        )}
      </span>
    </li>
  );
}

/** Formats how long ago a run was opened, such as "12 min. ago" or "yesterday". */
function ageText(ageMs: number, language: string): string {
  const format = new Intl.RelativeTimeFormat(language, { numeric: 'auto', style: 'short' });
  const minutes = Math.floor(ageMs / 60_000);
  if (minutes < 1) return format.format(0, 'second');
  if (minutes < 60) return format.format(-minutes, 'minute');
  const hours = Math.floor(minutes / 60);
  return hours < 24 ? format.format(-hours, 'hour') : format.format(-Math.floor(hours / 24), 'day');
}
