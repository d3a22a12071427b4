import { type SystemInput, type ProcessStart, type DiskFailure, ACCEPTED } from '../../kernel/system.ts';
import type { WireMessage } from '../../protocol/wire.ts';
import type { Machine, StepContext } from '../../kernel/machine-contract.ts';
import {
  type KRaftServerConfig,
  type KRaftServerState,
  type KRaftServerEffect,
  type KRaftWork,
  openKRaftWork,
  type KRaftSettings,
  kraftSockets,
  KRAFT_SERVER,
  lifecycleContextOf,
  setServerTimer,
} from './kraft-state.ts';
import { required, assert } from '../../kernel/assert.ts';
import { logDirOfPath, type LogDirs } from '../../broker/contract/log-dirs.ts';
import { resolveKRaftSettings, resolveRaftConfig } from './kraft-config.ts';
import { openLogDirs, traceLogDirFailure } from '../load-broker-logs.ts';
import type { Scope } from '../../kernel/scope.ts';
import { type RaftEffect, controllerAddress, RAFT } from '../../control-plane/kraft/raft/raft-state.ts';
import { formatStorage } from './format-storage.ts';
import { openRaft } from '../../control-plane/kraft/raft/open-raft.ts';
import { newControllerChannel } from '../../broker/controller-client/controller-channel.ts';
import { CONTROLLER_REGISTRATION } from '../../control-plane/kraft/broker-adapter/controller-registration.ts';
import { emptyMap } from '../../kernel/persistent-map.ts';
import type { AcceptedConnection } from '../socket-server.ts';
import { newMetadataLoader } from '../../control-plane/kraft/loader/metadata-loader.ts';
import {
  startBrokerServer,
  takeKRaftLogDirOffline,
  onBrokerListenerRequest,
  runKRaftBroker,
  onBrokerChannelInput,
  LOG_RECOVERY_TIMER,
  onBrokerLogsRecovered,
  CONTROLLED_SHUTDOWN_TIMER,
  stopBrokerServer,
  REGISTRATION_TIMER,
  failBrokerServer,
  beginBrokerShutdown,
} from './broker-server.ts';
import { onControllerListenerRequest, runRaft, runQuorumController } from './controller-server.ts';
import { isBrokerOwner } from '../../broker/contract/owners.ts';
import { QUORUM_CONTROLLER } from '../../control-plane/kraft/controller/controller-state.ts';
import { onQuorumControllerTimer } from '../../control-plane/kraft/controller/quorum-controller.ts';
import { onQuorumChannelInput } from '../../control-plane/kraft/broker-adapter/quorum-channel.ts';
import { SIGTERM_EXIT, type ExitStatus } from '../exit-status.ts';
import { msToUs, NO_EPOCH } from '../../kernel/units.ts';
import { isRaftStopped } from '../../control-plane/kraft/raft/raft-client.ts';

type Input = SystemInput<WireMessage, never>;
type OwnedInput = Extract<Input, { readonly owner: string }>;

const RAFT_SHUTDOWN_TIMER = 'raft-shutdown';
/** A controller waits this long for the others to elect a new leader. */
const RAFT_SHUTDOWN_TIMEOUT_MS = 5000;

/** The kafka-server process in KRaft mode (KafkaRaftServer). A process that cannot start has no state, and only exits. */
export const kraftServer: Machine<
  ProcessStart<KRaftServerConfig>,
  KRaftServerState | null,
  Input,
  KRaftServerEffect
> = {
  init(start, context) {
    const started = startKRaftServer(start, context);
    if (typeof started === 'string') return { state: null, effects: [{ type: 'exit', code: 1, reason: started }] };
    const failure = context.diskFailure(started.scope.effects);
    if (failure === null) return { state: started.state, effects: started.scope.effects };
    return {
      state: null,
      effects: [{ type: 'exit', code: 1, reason: `Error while writing to ${failure.path}: ${failure.error}` }],
    };
  },
  step(state, input, context) {
    const initial = required(state, 'a process that has started');
    let failure: DiskFailure | null =
      input.type === 'diskDone' && input.error !== null ? { path: input.path, error: input.error } : null;
    // A step whose writes would fail is discarded, and is run again after their log dir has been taken offline.
    let before: KRaftWork | null = null;
    for (;;) {
      if (failure !== null) {
        before ??= openKRaftWork(initial, context);
        if (!survivesDiskFailure(before, failure)) return { state: before.state, effects: before.scope.effects };
      }
      const work = openKRaftWork(before?.state ?? initial, context);
      onKRaftInput(work, input);
      failure = context.diskFailure(work.scope.effects);
      if (failure === null)
        return {
          state: work.state,
          effects: before === null ? work.scope.effects : [...before.scope.effects, ...work.scope.effects],
        };
      assert(
        logDirOfPath(onlineLogDirs(before?.state ?? initial), failure.path) !== undefined,
        'a file in an online log dir',
      );
    }
  },
};

/** Starts the Raft client, the controller and the broker, or returns why that is impossible. */
function startKRaftServer(start: ProcessStart<KRaftServerConfig>, context: StepContext): KRaftWork | string {
  const { config } = start;
  const settings = resolveKRaftSettings(config);
  const raftConfig = resolveRaftConfig(config);
  const { logDirs, controllerSocketTimeoutMs } = settings.controller.config;
  const { dirs, failures } = openLogDirs(logDirs, context);
  if (dirs.offline.some(({ prefix }) => prefix === raftConfig.prefix)) return metadataDirFailed(settings);
  const scope: Scope<RaftEffect> = { context, effects: [] };
  const files = formatStorage(start, { raft: raftConfig, logDirs: dirs.online }, scope);
  const raft = typeof files === 'string' ? files : openRaft(raftConfig, files, scope);
  if (typeof raft === 'string') return raft;
  const listener = controllerAddress(raftConfig, config.nodeId);
  const channel = newControllerChannel(CONTROLLER_REGISTRATION, config.nodeId, controllerSocketTimeoutMs);
  const state = {
    config,
    settings,
    connections: emptyMap<AcceptedConnection>(),
    raft,
    loader: newMetadataLoader(context.nowMs),
    activeController: null,
    controllerRegistration: listener === null ? null : { channel, isSent: false },
    brokerServer: null,
    broker: null,
    exit: null,
  };
  const work = openKRaftWork(state, context);
  work.scope.effects.push(...scope.effects.filter((effect) => effect.type !== 'respond'));
  if (listener !== null) work.scope.effects.push({ type: 'listen', port: listener.port });
  if (config.brokerId === null) return work;
  for (const failure of failures)
    traceLogDirFailure(work.scope, { brokerId: config.nodeId, broker: null }, { ...failure, reason: failure.path });
  startBrokerServer(work, start.files, dirs);
  return work;
}

function metadataDirFailed({ controller }: KRaftSettings): string {
  return `Shutdown broker because the metadata log dir ${controller.config.logDirs[0]?.path} has failed`;
}

function onlineLogDirs({ broker, brokerServer, settings }: KRaftServerState): LogDirs {
  const phase = brokerServer?.phase;
  if (phase?.name === 'catchingUp') return phase.logDirs;
  return (
    (phase?.name === 'recovering' ? phase.loaded.logDirs : broker?.logDirs) ?? {
      online: settings.controller.config.logDirs,
      offline: [],
    }
  );
}

/** Takes a failed log dir offline. If it holds the metadata log, the process halts and this returns false. */
function survivesDiskFailure(work: KRaftWork, failure: DiskFailure): boolean {
  const { config, broker, raft, settings } = work.state;
  const dir = logDirOfPath(onlineLogDirs(work.state), failure.path);
  if (dir === undefined) return true;
  if (config.brokerId !== null)
    traceLogDirFailure(
      work.scope,
      { brokerId: config.brokerId, broker },
      { dir, error: failure.error, reason: failure.path },
    );
  if (dir.prefix === raft.config.prefix)
    work.scope.effects.push({ type: 'exit', code: 1, reason: metadataDirFailed(settings) });
  else takeKRaftLogDirOffline(work, dir);
  return dir.prefix !== raft.config.prefix;
}

function onKRaftInput(work: KRaftWork, input: Input): void {
  const { state } = work;
  if (input.type === 'signal') onSigterm(work);
  else if (input.type === 'accepted') kraftSockets.onInput(work, input);
  else if (input.type !== 'command') routeOwnedInput(work, input);
  for (let next = work.requests.shift(); next !== undefined; next = work.requests.shift()) {
    if (next.accepted.port === state.config.port) onBrokerListenerRequest(work, next.accepted, next.frame);
    else onControllerListenerRequest(work, next.accepted.connection, next.frame);
  }
  if (state.exit !== null) continueShutdown(work, state.exit);
}

function routeOwnedInput(work: KRaftWork, input: OwnedInput): void {
  const { state } = work;
  const { owner } = input;
  const active = state.activeController;
  if (owner === ACCEPTED) {
    kraftSockets.onInput(work, input);
    if (input.type === 'closed') runKRaftBroker(work, { type: 'clientDisconnected', connection: input.connection });
  } else if (owner === RAFT || (input.type === 'diskDone' && input.path.startsWith(state.raft.log.dir)))
    runRaft(work, input);
  else if (isBrokerOwner(owner)) runKRaftBroker(work, input);
  else if (input.type === 'timer' && owner === KRAFT_SERVER) onServerTimer(work, input.name);
  else if (input.type === 'timer' && owner === QUORUM_CONTROLLER) {
    if (active !== null) runQuorumController(work, (node) => onQuorumControllerTimer(active, node, input.name));
  } else if (owner === CONTROLLER_REGISTRATION && state.controllerRegistration !== null) {
    const { channel } = onQuorumChannelInput(state.controllerRegistration.channel, input, lifecycleContextOf(work));
    state.controllerRegistration = { isSent: true, channel };
  } else if (state.brokerServer !== null) onBrokerChannelInput(work, state.brokerServer, input);
}

function onServerTimer(work: KRaftWork, name: string): void {
  const { brokerServer, exit } = work.state;
  if (name === LOG_RECOVERY_TIMER) onBrokerLogsRecovered(work);
  else if (name === CONTROLLED_SHUTDOWN_TIMER) stopBrokerServer(work);
  else if (name === RAFT_SHUTDOWN_TIMER && exit !== null) work.scope.effects.push({ type: 'exit', ...exit });
  else if (name === REGISTRATION_TIMER && brokerServer?.lifecycle.brokerEpoch === NO_EPOCH)
    failBrokerServer(work, 'Shutting down because we were unable to register with the controller quorum.');
}

function onSigterm(work: KRaftWork): void {
  const { state } = work;
  if (state.exit !== null) return;
  state.exit = SIGTERM_EXIT;
  if (state.brokerServer !== null) beginBrokerShutdown(work, state.brokerServer);
}

/** Stops the Raft client once the broker has stopped, because the broker's controlled shutdown may need this controller. */
function continueShutdown(work: KRaftWork, exit: ExitStatus): void {
  const { state } = work;
  if (state.brokerServer !== null && state.brokerServer.phase.name !== 'stopped') return;
  if (!state.raft.shuttingDown && !state.raft.backlog.some(({ type }) => type === 'shutdown')) {
    setServerTimer(work, RAFT_SHUTDOWN_TIMER, msToUs(RAFT_SHUTDOWN_TIMEOUT_MS));
    runRaft(work, { type: 'shutdown' });
  }
  if (isRaftStopped(state.raft) && work.scope.effects.at(-1)?.type !== 'exit')
    work.scope.effects.push({ type: 'exit', ...exit });
}
