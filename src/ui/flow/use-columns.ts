import { useMemo, useState } from 'react';
import { ENSEMBLE, type FlowMessage } from '../../projection/flow/flow-view.ts';
import type { PlaygroundState } from '../../app/store/playground-store.ts';
import { isAtWork } from '../../projection/standing.ts';
import { usePlayground, useWords } from '../context/playground-context.tsx';
import type { Dictionary } from '../i18n/en.ts';

/** A column of the flow: who it is, and how it stands with it now. */
export interface FlowColumn {
  readonly id: string;
  readonly name: string;
  /** Where there is no room for the name. */
  readonly shortName: string;
  readonly kind: 'producer' | 'broker' | 'zookeeper' | 'consumer' | 'admin';
  /** A word below the name: its office, or what became of it; empty when all is as usual. */
  readonly state: string;
  readonly isOffice: boolean;
  readonly isDown: boolean;
}

/** From left to right: who writes, brokers, ZooKeeper, who reads, and the rest. Nobody moves when his state changes. */
export function useColumns(serversApart: boolean): readonly FlowColumn[] {
  const words = useWords();
  const text = usePlayground((state) => JSON.stringify(columnsOf(state, words, serversApart)));
  return useMemo(() => JSON.parse(text) as readonly FlowColumn[], [text]);
}

/** Where there is little room: the brokers, and of the others those who sent or got one of `messages`. Who has a column once keeps it. */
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
