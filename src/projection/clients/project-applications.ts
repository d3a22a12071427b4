import type { ApplicationState } from '../../engine/client/application/application-state.ts';
import { currentOrder, isIdle } from '../../engine/client/application/interpreter.ts';
import { DATABASE_HOST, EMPTY_DATABASE, type DatabaseState } from '../../engine/client/database/database-state.ts';
import { completedMembership } from '../../engine/client/embedding/input-offsets.ts';
import { valuesOf } from '../../engine/client/producer/accumulator.ts';
import type { ProducerState } from '../../engine/client/producer/producer-state.ts';
import { partitionName } from '../../engine/kernel/partition-name.ts';
import { arrayToList } from '../../engine/kernel/persistent-array.ts';
import { mapEntries, mapValues } from '../../engine/kernel/persistent-map.ts';
import type { MachineState } from '../../engine/machine/contract.ts';
import { isFailure } from '../../engine/machine/exit-code.ts';
import { programOf, type Runner } from '../../engine/machine/runner.ts';
import { isRemoved } from '../../engine/world/client-machines.ts';
import { runnerOf, type World } from '../../engine/world/world-state.ts';
import type { ApplicationsView, ExecutionView, InstanceView } from '../applications-view.ts';
import { memoize } from '../memoize.ts';
import type { EventView } from '../view.ts';
import { startFailureOf } from './project-machines.ts';

/** Returns null for a cluster without a database, which cannot have applications. */
export function applicationsOf(world: World, events: readonly EventView[]): ApplicationsView | null {
  if (world.scenario.cluster.database === undefined) return null;
  const machine = runnerOf(world, DATABASE_HOST);
  const process = machine?.state.process.state;
  const database = process?.kind === 'database' ? process.state : EMPTY_DATABASE;
  return {
    instances: world.runners.flatMap((runner) => instanceRows(runner, runner.state, events)),
    tables: tableRows(database.tables),
    uncommitted: database.sessions.flatMap(({ changes }) => changes ?? []),
    arriving: (machine?.heap.items ?? []).flatMap(({ input }) => {
      const message = input.type === 'packet' ? input.packet.message : null;
      const query = message?.kind === 'databaseRequest' ? message.query : null;
      return query?.op === 'insert' ? { op: query.op, table: query.table, order: query.order } : [];
    }),
  };
}

const tableRows = memoize(({ bills, orders, outbox }: DatabaseState['tables']) => ({
  bills: arrayToList(bills),
  orders: arrayToList(orders),
  outbox: arrayToList(outbox),
}));

const instanceRows = memoize((runner: Runner, machine: MachineState, events: readonly EventView[]): InstanceView[] => {
  const program = programOf(runner);
  if (program.kind !== 'application' || isRemoved(runner)) return [];
  const { state, statusSinceUs } = machine.process;
  return [
    {
      host: runner.environment.spec.host,
      spec: program.config.spec,
      status: statusOf(machine),
      statusSinceUs,
      startFailure: startFailureOf(runner).startFailure ?? null,
      execution: state?.kind === 'application' ? executionOf(state.state) : null,
      crashLine: machine.crashLine,
      ...lastFaultsOf(runner, events),
    },
  ];
});

function statusOf({ power, process, stepCount }: MachineState): InstanceView['status'] {
  // A new machine is powered on by its first step.
  if (power === 'off') return stepCount === 0 ? 'starting' : 'down';
  const { status, exitCode, restartsLeft } = process;
  if (status === 'killed' || status === 'off') return 'down';
  if (status !== 'exited') return status;
  if (exitCode === 0) return 'finished';
  return isFailure(exitCode ?? 0) && restartsLeft > 0 ? 'restarting' : 'down';
}

const lastFaultsOf = memoize((runner: Runner, events: readonly EventView[]) => {
  const own = events.filter(({ host }) => host === runner.environment.spec.host);
  const crashes = own.flatMap(({ atUs, event }) => (event.type === 'CrashedAtLine' ? { line: event.line, atUs } : []));
  const exceptions = own.flatMap(({ atUs, event }) =>
    event.type === 'ExceptionThrown'
      ? { line: event.line, atUs, error: event.error, message: event.message, isCaught: event.isCaught }
      : [],
  );
  return { lastCrash: crashes.at(-1) ?? null, lastException: exceptions.at(-1) ?? null };
});

function executionOf(state: ApplicationState): ExecutionView {
  const { line, isBlocked, variables, clients, consumer, pool, producer } = state;
  const order = currentOrder(state);
  return {
    line,
    isBlocked,
    isIdle: isIdle(state),
    isJoining: clients.consumer === 'open' && completedMembership(consumer) === null,
    order,
    laterOrders: variables.laterOrders,
    polled: variables.records.map(({ topic, partition, offset, value }) => ({
      key: partitionName(topic, partition),
      offset,
      order: value,
    })),
    positions: mapEntries(consumer.partitions).flatMap(([key, { position }]) =>
      position === null ? [] : { key, offset: position },
    ),
    tasks: pool.tasks.map((task) => ({ order: task.order, thread: task.thread })),
    unsent: unsentOf(producer),
  };
}

function unsentOf({ requests, queues, blocked }: ProducerState): ExecutionView['unsent'] {
  const inFlight = mapValues(requests).flatMap(({ batches }) => batches.flatMap(valuesOf));
  const waiting = [...mapValues(queues).flat().flatMap(valuesOf), ...blocked.map(({ record }) => record.value)];
  return [
    ...inFlight.map((order) => ({ order, isInFlight: true })),
    ...waiting.map((order) => ({ order, isInFlight: false })),
  ];
}
