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

/** The filters outlast the panel, which Why? replaces for a while. The search applies only to the thing it was typed for. */
export const useLogFilters = create<{ readonly query: LogQuery; readonly of: string }>(() => ({
  query: ALL_LOGS,
  of: '',
}));

/** Shows what a machine has logged up to the displayed time, or the lines that name a topic, partition or group. */
export function LogsPanel({ subject }: { readonly subject: Selected | null }) {
  const { session } = usePage().playground;
  const filters = useLogFilters();
  const name = nameInLogs(subject);
  const isTopic = subject?.kind === 'topic';
  const hosts = useHostsOf(name === null ? subject : null);
  const of = JSON.stringify(subject);
  const find = filters.of === of ? filters.query.find : '';
  const query = useMemo(
    () => ({ ...filters.query, find, hosts: hosts ?? [], ...(name === null ? {} : { about: { name, isTopic } }) }),
    [filters.query, find, hosts, name, isTopic],
  );
  const version = useSampled(({ phase, view }) => `${phase} ${view.nowUs} ${view.events.at(-1)?.atUs}`);
  const page = useLatestResult(
    useCallback(() => session.readLogs(query), [session, query]),
    version,
  );
  return (
    <div className="logs-panel">
      <div className="logs-bar">
        <LogFilters
          query={{ ...filters.query, find }}
          onChange={(changed) => useLogFilters.setState({ query: changed, of })}
        />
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
