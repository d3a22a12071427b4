import { useCallback, useMemo, type ReactNode } from 'react';
import { create } from 'zustand';
import { ALL_LOGS, type LogQuery, type LogRow } from '../../projection/logs/log-view.ts';
import { usePage } from '../context/playground-context.tsx';
import { useSampled } from '../context/use-sampled.ts';
import { LogFilters } from '../logs/LogFilters.tsx';
import { LogLines } from '../logs/LogLines.tsx';
import { useLatestResult } from '../logs/use-latest-result.ts';
import { WhyButton } from './why/WhyButton.tsx';
import type { Selected } from '../../scenario/links/view-state.ts';
import { useHostsOf } from '../subject/use-subject.ts';

/** The filters outlast the panel, which Why? replaces for a while. */
const useFilters = create<LogQuery>(() => ALL_LOGS);

/** Shows what a machine has logged up to the displayed time, or the lines that name a topic, partition or group. */
export function LogsPanel({ subject }: { readonly subject: Selected | null }) {
  const { session } = usePage().playground;
  const filters = useFilters();
  const about = nameInLogs(subject);
  const hosts = useHostsOf(about === null ? subject : null);
  const query = useMemo(
    () => ({ ...filters, hosts: hosts ?? [], ...(about === null ? {} : { about }) }),
    [filters, hosts, about],
  );
  const version = useSampled(({ phase, view }) => `${phase} ${view.nowUs} ${view.events.at(-1)?.atUs}`);
  const page = useLatestResult(
    useCallback(() => session.readLogs(query), [session, query]),
    version,
  );
  return (
    <div className="logs-panel">
      <div className="logs-bar">
        <LogFilters query={filters} onChange={(changed) => useFilters.setState(changed)} />
      </div>
      {page === null ? null : <LogLines page={page} query={query} actionsOf={whyButtonOf} />}
    </div>
  );
}

function nameInLogs(subject: Selected | null): string | null {
  if (subject?.kind === 'partition') return subject.key;
  if (subject?.kind === 'topic') return subject.topic;
  return subject?.kind === 'group' ? subject.group : null;
}

function whyButtonOf({ id, text }: LogRow): ReactNode {
  return <WhyButton question={{ kind: 'logLine', id }} about={text} />;
}
