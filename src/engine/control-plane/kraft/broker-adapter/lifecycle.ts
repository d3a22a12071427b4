import type { BrokerRegistrationRequest } from '../../../protocol/generated/broker-registration-request.ts';
import { type BrokerEpoch, type Uuid, type Offset, msToUs, NO_EPOCH } from '../../../kernel/units.ts';
import type {
  ControllerChannel,
  ControllerRequest,
  ControllerResponse,
} from '../../../broker/controller-client/controller-channel.ts';
import { type QuorumView, sendToQuorum, onQuorumChannelInput } from './quorum-channel.ts';
import type { BrokerHeartbeatRequest } from '../../../protocol/generated/broker-heartbeat-request.ts';
import type { SystemInput } from '../../../kernel/system.ts';
import type { WireMessage } from '../../../protocol/wire.ts';
import type { Mutable } from '../../../kernel/mutable.ts';
import { assert } from '../../../kernel/assert.ts';

/** The owner of the timers and the connection for registration and heartbeats. */
export const LIFECYCLE = 'broker-lifecycle';

const COMMUNICATION_TIMER = 'communication';
/** While it catches up, and after its first request to shut down, a broker sends the next heartbeat this soon. */
const STARTING_HEARTBEAT_MS = 10;
const FIRST_SHUTDOWN_HEARTBEAT_MS = 50;

/** Registers a broker and sends its heartbeats (BrokerLifecycleManager). */
export interface BrokerLifecycle {
  readonly state: 'STARTING' | 'RECOVERY' | 'RUNNING' | 'PENDING_CONTROLLED_SHUTDOWN' | 'SHUTTING_DOWN';
  readonly registration: BrokerRegistrationRequest;
  /** This is -1 until the broker is registered. */
  readonly brokerEpoch: BrokerEpoch;
  readonly heartbeatIntervalMs: number;
  /** Whether the logs are loaded and the metadata is applied. Until then, heartbeats ask to stay fenced. */
  readonly readyToUnfence: boolean;
  readonly offlineLogDirs: readonly Uuid[];
  readonly channel: ControllerChannel;
  /** Whether there is news that the request in flight does not carry. */
  readonly hasUpdate: boolean;
  readonly hasShutdownResponse: boolean;
}

export interface LifecycleContext extends QuorumView {
  /** The offset of the last metadata record that the node has replayed. */
  readonly metadataOffset: Offset;
}

export function startLifecycle(
  settings: Pick<BrokerLifecycle, 'registration' | 'heartbeatIntervalMs' | 'channel'>,
  context: LifecycleContext,
): BrokerLifecycle {
  const lifecycle = {
    ...settings,
    state: 'STARTING',
    brokerEpoch: NO_EPOCH,
    readyToUnfence: false,
    offlineLogDirs: [],
    hasUpdate: false,
    hasShutdownResponse: false,
  } as const;
  return communicate(lifecycle, context);
}

/** Changes what heartbeats report, and sends one as soon as possible. */
export function reportToController(
  lifecycle: BrokerLifecycle,
  update: Partial<Pick<BrokerLifecycle, 'state' | 'readyToUnfence' | 'offlineLogDirs'>>,
  context: LifecycleContext,
): BrokerLifecycle {
  return communicate({ ...lifecycle, ...update }, context);
}

function communicate(lifecycle: BrokerLifecycle, context: LifecycleContext): BrokerLifecycle {
  const { state, channel, registration, brokerEpoch, readyToUnfence, offlineLogDirs } = lifecycle;
  if (state === 'SHUTTING_DOWN') return lifecycle;
  if (channel.request !== null) return { ...lifecycle, hasUpdate: true };
  const heartbeat: BrokerHeartbeatRequest = {
    brokerId: registration.brokerId,
    brokerEpoch,
    currentMetadataOffset: context.metadataOffset,
    wantFence: !readyToUnfence,
    wantShutDown: state === 'PENDING_CONTROLLED_SHUTDOWN',
    offlineLogDirs,
    cordonedLogDirs: state === 'STARTING' ? null : [],
  };
  const request: ControllerRequest =
    brokerEpoch === NO_EPOCH
      ? { api: 'BrokerRegistration', body: registration }
      : { api: 'BrokerHeartbeat', body: heartbeat };
  return { ...lifecycle, channel: sendToQuorum(channel, request, context), hasUpdate: false };
}

/** Handles a timer or network input. The process acts on the changes of `state` and `brokerEpoch`. */
export function onLifecycleInput(
  lifecycle: BrokerLifecycle,
  input: SystemInput<WireMessage, never>,
  context: LifecycleContext,
): BrokerLifecycle {
  if (input.type === 'timer' && input.name === COMMUNICATION_TIMER) return communicate(lifecycle, context);
  const { channel, response } = onQuorumChannelInput(lifecycle.channel, input, context);
  const next: Mutable<BrokerLifecycle> = { ...lifecycle, channel };
  if (response === null) return next;
  const waitMs = response.body.errorCode === 0 ? applyResponse(next, response) : next.heartbeatIntervalMs;
  if (waitMs === 0 || (next.hasUpdate && response.body.errorCode === 0)) return communicate(next, context);
  const { scope } = context;
  scope.effects.push({
    type: 'setTimer',
    owner: LIFECYCLE,
    name: COMMUNICATION_TIMER,
    atUs: scope.context.nowUs + msToUs(waitMs),
  });
  return next;
}

/** Applies a successful response, and returns the time until the next heartbeat. */
function applyResponse(lifecycle: Mutable<BrokerLifecycle>, { api, body }: ControllerResponse): number {
  if (api === 'BrokerRegistration') {
    lifecycle.brokerEpoch = body.brokerEpoch;
    return 0;
  }
  assert(api === 'BrokerHeartbeat', 'the response to a heartbeat');
  const { state, hasShutdownResponse } = lifecycle;
  if (state === 'STARTING') {
    if (body.isCaughtUp) lifecycle.state = 'RECOVERY';
    return STARTING_HEARTBEAT_MS;
  }
  if (state === 'RECOVERY' && !body.isFenced) lifecycle.state = 'RUNNING';
  if (state !== 'PENDING_CONTROLLED_SHUTDOWN') return lifecycle.heartbeatIntervalMs;
  if (body.shouldShutDown) lifecycle.state = 'SHUTTING_DOWN';
  lifecycle.hasShutdownResponse = true;
  return hasShutdownResponse ? lifecycle.heartbeatIntervalMs : FIRST_SHUTDOWN_HEARTBEAT_MS;
}
