import { useMemo, useState } from 'react';
import { ENSEMBLE, type FlowMessage } from '../../projection/flow/flow-view.ts';
import type { PlaygroundState } from '../../app/store/playground-store.ts';
import { isAtWork } from '../../projection/standing.ts';
import { usePlayground, useWords } from '../context/playground-context.tsx';
import type { Dictionary } from '../i18n/en.ts';

/** A column of the flow and its node's current state. */
export interface FlowColumn {
  readonly id: string;
  readonly name: string;
  /** Used if the full name does not fit. */
  readonly shortName: string;
  readonly kind: 'producer' | 'broker' | 'zookeeper' | 'consumer' | 'admin';
  /** The role or process state shown below the name, or empty if there is nothing to note. */
  readonly state: string;
  readonly isOffice: boolean;
  readonly isDown: boolean;
}

/** Returns the columns in a stable order: producers, brokers, ZooKeeper, consumers and the rest. */
export function useColumns(serversApart: boolean): readonly FlowColumn[] {
  const words = useWords();
  const text = usePlayground((state) => JSON.stringify(columnsOf(state, words, serversApart)));
  return useMemo(() => JSON.parse(text) as readonly FlowColumn[], [text]);
}

/**
 * Limits the columns to brokers and nodes that appear in `messages` if space is tight. A column stays once it has been
 * shown.
 */
export function useSpeakers(
  columns: readonly FlowColumn[],
  messages: readonly FlowMessage[],
  most: number,
): readonly FlowColumn[] {
  const [heard, setHeard] = useState<readonly string[]>([]);
  const isTight = columns.length > most;
  const speaks = (id: string): boolean => messages.some(({ from, to }) => from === id || to === id);
  const fresh = isTight ? columns.map(({ id }) => id).filter((id) => !heard.includes(id) && speaks(id)) : [];
  if (fresh.length > 0) setHeard([...heard, ...fresh]);
  return useMemo(
    () =>
      isTight ? columns.filter(({ id, kind, isDown }) => kind === 'broker' || isDown || heard.includes(id)) : columns,
    [columns, heard, isTight],
  );
}

function columnsOf({ view }: PlaygroundState, words: Dictionary, serversApart: boolean): readonly FlowColumn[] {
  const { stage, flow } = words;
  const column = (
    id: string,
    name: string,
    kind: FlowColumn['kind'],
    process: keyof typeof stage.processes,
    special = '',
  ): FlowColumn => ({
    id,
    name,
    shortName: kind === 'broker' ? id : name,
    kind,
    state: process === 'running' ? special : stage.processes[process],
    isOffice: process === 'running',
    isDown: !isAtWork(process) && process !== 'paused',
  });
  const { servers } = view.quorum;
  const leading = servers.find((server) => server.role === 'leading');
  return [
    ...view.producers.map((row, i) => ({
      ...column(row.host, row.name, 'producer', row.process),
      shortName: `P${i + 1}`,
    })),
    ...view.brokers.map((row) =>
      column(
        row.host,
        stage.broker(row.brokerId),
        'broker',
        row.process,
        view.metadata.controller === row.brokerId ? flow.controller : '',
      ),
    ),
    ...(serversApart
      ? servers.map((row) =>
          column(row.host, row.host, 'zookeeper', row.process, row.role === 'leading' ? stage.roles.leading : ''),
        )
      : [
          {
            id: ENSEMBLE,
            name: flow.ensemble,
            shortName: 'ZK',
            kind: 'zookeeper' as const,
            state: leading === undefined ? stage.noQuorum : flow.leads(leading.host),
            isOffice: leading !== undefined,
            isDown: false,
          },
        ]),
    ...view.consumers.map((row, i) => ({
      ...column(row.host, row.name, 'consumer', row.process),
      shortName: `C${i + 1}`,
    })),
    ...view.admins.map((row) => column(row.host, row.name, 'admin', row.process)),
  ];
}
