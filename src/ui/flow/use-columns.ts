import { useMemo, useState } from 'react';
import { ENSEMBLE, type FlowMessage } from '../../projection/flow/flow-view.ts';
import type { PlaygroundState } from '../../app/store/playground-store.ts';
import { usePlayground, useStrings } from '../context/playground-context.tsx';
import type { Dictionary } from '../i18n/en.ts';
import type { ExternalClientView } from '../../projection/machines-view.ts';
import { externalName } from '../stage/shared/external-status.ts';
import { dedicatedServers } from '../../projection/lookup.ts';
import { isServing } from '../../projection/leading-replica.ts';

/** A column of the flow and its node's current state. */
export interface FlowColumn {
  readonly id: string;
  readonly name: string;
  /** Used if the full name does not fit. */
  readonly shortName: string;
  readonly kind: 'producer' | 'broker' | 'zookeeper' | 'consumer' | 'admin';
  /** The role or process state shown below the name, or empty if there is nothing to note. */
  readonly state: string;
  readonly isRole: boolean;
  readonly isDown: boolean;
}

/** Returns the columns in a stable order: producers, brokers, ZooKeeper, consumers and the rest. */
export function useColumns(separatesServers: boolean): readonly FlowColumn[] {
  const strings = useStrings();
  const text = usePlayground((state) => JSON.stringify(columnsOf(state, strings, separatesServers)));
  return useMemo(() => JSON.parse(text) as readonly FlowColumn[], [text]);
}

/**
 * Limits the columns to brokers and nodes that appear in `messages` if space is tight. A column stays once it has been
 * shown.
 */
export function useActiveColumns(
  columns: readonly FlowColumn[],
  messages: readonly FlowMessage[],
  maxColumns: number,
): readonly FlowColumn[] {
  const [seen, setSeen] = useState<readonly string[]>([]);
  const isTight = columns.length > maxColumns;
  const isActive = (id: string): boolean => messages.some(({ from, to }) => from === id || to === id);
  const fresh = isTight ? columns.map(({ id }) => id).filter((id) => !seen.includes(id) && isActive(id)) : [];
  if (fresh.length > 0) setSeen([...seen, ...fresh]);
  return useMemo(
    () =>
      isTight ? columns.filter(({ id, kind, isDown }) => kind === 'broker' || isDown || seen.includes(id)) : columns,
    [columns, seen, isTight],
  );
}

function columnsOf({ view }: PlaygroundState, strings: Dictionary, separatesServers: boolean): readonly FlowColumn[] {
  const { stage, flow } = strings;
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
    isRole: process === 'running',
    isDown: !isServing(process) && process !== 'paused',
  });
  const externals = (side: ExternalClientView['side']): FlowColumn[] =>
    view.externals.flatMap((row, i) =>
      row.side === side
        ? [{ ...column(row.host, externalName(row, strings.served.external), side, 'running'), shortName: `E${i + 1}` }]
        : [],
    );
  const modeStrings = strings.modes[view.run.mode];
  const servers = dedicatedServers(view);
  const leading = view.quorum.servers.find((server) => server.role === 'leading');
  return [
    ...view.producers.map((row, i) => ({
      ...column(row.host, row.name, 'producer', row.process),
      shortName: `P${i + 1}`,
    })),
    ...externals('producer'),
    ...view.brokers.map((row) =>
      column(
        row.host,
        stage.broker(row.brokerId),
        'broker',
        row.process,
        view.metadata.controller === row.brokerId ? flow.controller : '',
      ),
    ),
    ...(separatesServers || servers.length === 0
      ? servers.map((row) =>
          column(row.host, row.host, 'zookeeper', row.process, row.role === 'leading' ? modeStrings.roles.leading : ''),
        )
      : [
          {
            id: ENSEMBLE,
            name: modeStrings.servers,
            shortName: view.run.mode === 'kraft' ? 'KRaft' : 'ZK',
            kind: 'zookeeper' as const,
            state: leading === undefined ? stage.noQuorum : flow.leads(leading.host),
            isRole: leading !== undefined,
            isDown: false,
          },
        ]),
    ...view.consumers.map((row, i) => ({
      ...column(row.host, row.name, 'consumer', row.process),
      shortName: `C${i + 1}`,
    })),
    ...externals('consumer'),
    ...view.admins.map((row) => column(row.host, row.name, 'admin', row.process)),
  ];
}
