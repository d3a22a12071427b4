import type { Scope } from '../../kernel/scope.ts';
import type {
  QuorumControllerEffect,
  ActiveController,
} from '../../control-plane/kraft/controller/controller-state.ts';
import { type KRaftWork, lifecycleContextOf, kraftSockets, type KRaftServerState } from './kraft-state.ts';
import type { RaftInput, RaftState, RaftScope, RaftEffect } from '../../control-plane/kraft/raft/raft-state.ts';
import { stepRaft, scheduleAppend, upgradeKRaftVersion } from '../../control-plane/kraft/raft/raft-client.ts';
import { loadCommitted, maybeTakeSnapshot } from '../../control-plane/kraft/loader/metadata-loader.ts';
import { maybeRegisterController } from '../../control-plane/kraft/broker-adapter/controller-registration.ts';
import {
  followRaftState,
  type ControllerNode,
  onQuorumControllerRequest,
} from '../../control-plane/kraft/controller/quorum-controller.ts';
import { publishMetadata } from './broker-server.ts';
import type { RequestFrame } from '../../protocol/wire.ts';
import { mapGet, mapEntries } from '../../kernel/persistent-map.ts';
import { type ResponseBodies, type ApiName, API_VERSIONS, API_KEYS } from '../../protocol/generated/apis.ts';
import { wrapResponse, unwrapRequest } from '../../control-plane/kraft/broker-adapter/envelope.ts';
import { brokerRegistrationResponse } from '../../protocol/generated/broker-registration-response.ts';
import { brokerHeartbeatResponse } from '../../protocol/generated/broker-heartbeat-response.ts';
import { controllerRegistrationResponse } from '../../protocol/generated/controller-registration-response.ts';
import { alterPartitionResponse } from '../../protocol/generated/alter-partition-response.ts';
import { allocateProducerIdsResponse } from '../../protocol/generated/allocate-producer-ids-response.ts';
import { assignReplicasToDirsResponse } from '../../protocol/generated/assign-replicas-to-dirs-response.ts';
import { envelopeResponse } from '../../protocol/generated/envelope-response.ts';
import { errorCode } from '../../protocol/errors.ts';
import { API_HANDLERS, type ApiOf } from '../../protocol/api-handlers.ts';
import { type ApiVersionsResponse, apiVersionsResponse } from '../../protocol/generated/api-versions-response.ts';
import { latestVersion } from '../../protocol/api-versions.ts';
import { FEATURE_RANGES } from '../../control-plane/kraft/records/feature-levels.ts';
import type { ForwardedApi } from '../../control-plane/kraft/broker-adapter/forwarding.ts';

type ControllerScope = Scope<QuorumControllerEffect>;

/** Gives the Raft client an input, and lets the other parts follow its progress. */
export function runRaft(work: KRaftWork, input: RaftInput): void {
  changeRaft(work, (raft, scope) => stepRaft(raft, input, scope));
}

/** Steps the Raft client, replays what it has committed, and then updates the controller and the broker. */
function changeRaft(work: KRaftWork, change: (raft: RaftState, scope: RaftScope) => RaftState): void {
  const { state } = work;
  const { nodeId } = state.config;
  const scope: Scope<RaftEffect> = { context: work.scope.context, effects: [] };
  const raft = change(state.raft, scope);
  const loader = loadCommitted(
    state.loader,
    {
      raft,
      hasLed: state.raft.leaderId === nodeId || raft.leaderId === nodeId,
      isController: state.controllerRegistration !== null,
    },
    scope,
  );
  const next =
    loader === state.loader ? { loader, raft } : maybeTakeSnapshot({ loader, raft }, state.settings.snapshots, scope);
  state.raft = next.raft;
  state.loader = next.loader;
  performControllerEffects(work, scope.effects);
  if (state.controllerRegistration !== null) {
    state.controllerRegistration = maybeRegisterController(
      state.controllerRegistration,
      loader.image,
      lifecycleContextOf(work),
    );
    runQuorumController(work, (node) => followRaftState(state.activeController, node, loader.image));
  }
  publishMetadata(work);
}

export function runQuorumController(work: KRaftWork, step: (node: ControllerNode) => ActiveController | null): void {
  const { state } = work;
  const scope: ControllerScope = { context: work.scope.context, effects: [] };
  state.activeController = step({ config: state.settings.controller, raft: state.raft, scope });
  performControllerEffects(work, scope.effects);
}

function performControllerEffects(work: KRaftWork, effects: readonly (QuorumControllerEffect | RaftEffect)[]): void {
  for (const effect of effects)
    switch (effect.type) {
      case 'respond':
        respondAsController(work, effect.requestId, effect.body);
        break;
      case 'notController':
        respondNotController(work, effect.requestId);
        break;
      case 'appendRecords':
        changeRaft(work, (raft, scope) => scheduleAppend(raft, effect.records, scope));
        break;
      case 'upgradeKRaftVersion':
        changeRaft(work, (raft, scope) =>
          raft.role.name === 'Leader' ? upgradeKRaftVersion(raft, effect.voters, scope) : raft,
        );
        break;
      default:
        work.scope.effects.push(effect);
    }
}

function currentRequest({ state }: KRaftWork, requestId: number): RequestFrame | null {
  return mapGet(state.connections, String(requestId))?.current ?? null;
}

/** Responds to a request, in an envelope if it came in one. */
function respondAsController(work: KRaftWork, requestId: number, body: ResponseBodies[ApiName]): void {
  const request = currentRequest(work, requestId);
  kraftSockets.respond(work, requestId, request?.api === 'Envelope' ? wrapResponse(request.body, body) : body);
}

/** The requests that nodes send to the active controller, with the builders of their responses. */
const NODE_APIS: Readonly<
  Partial<Record<ApiName, (fields: { readonly errorCode: number }) => ResponseBodies[ApiName]>>
> = {
  BrokerRegistration: brokerRegistrationResponse,
  BrokerHeartbeat: brokerHeartbeatResponse,
  ControllerRegistration: controllerRegistrationResponse,
  AlterPartition: alterPartitionResponse,
  AllocateProducerIds: allocateProducerIdsResponse,
  AssignReplicasToDirs: assignReplicasToDirsResponse,
  Envelope: envelopeResponse,
} satisfies Record<Exclude<ApiOf<'quorumController' | 'controller'>, ForwardedApi | 'ControlledShutdown'>, unknown>;

function respondNotController(work: KRaftWork, requestId: number): void {
  const request = currentRequest(work, requestId);
  const body = request === null ? undefined : NODE_APIS[request.api]?.({ errorCode: errorCode('NOT_CONTROLLER') });
  if (body !== undefined) kraftSockets.respond(work, requestId, body);
}

function isRaftRequest({ api }: { readonly api: ApiName }): boolean {
  return api === 'Fetch' || API_HANDLERS[api] === 'raft';
}

/**
 * Routes a request on the controller's listener (ControllerApis). `Simplified:` the controller serves admin requests only in
 * envelopes, so tools send them through a broker even with `--bootstrap-controller`.
 */
export function onControllerListenerRequest(work: KRaftWork, requestId: number, frame: RequestFrame): void {
  const active = work.state.activeController;
  if (isRaftRequest(frame)) return runRaft(work, { type: 'request', requestId, frame });
  if (frame.api === 'ApiVersions') return kraftSockets.respond(work, requestId, controllerApiVersions(work.state));
  if (NODE_APIS[frame.api] === undefined) return kraftSockets.close(work, requestId);
  if (active === null) return respondNotController(work, requestId);
  const request = { requestId, frame: frame.api === 'Envelope' ? unwrapRequest(frame.body) : frame };
  if (isRaftRequest(request.frame)) runRaft(work, { type: 'request', ...request });
  else runQuorumController(work, (node) => onQuorumControllerRequest(active, node, request));
}

function controllerApiVersions({ config, loader }: KRaftServerState): ApiVersionsResponse {
  const versions = API_VERSIONS[config.features.release];
  const served = (Object.keys(API_HANDLERS) as ApiName[]).filter(
    (api) => api === 'ApiVersions' || api in NODE_APIS || isRaftRequest({ api }),
  );
  return apiVersionsResponse({
    apiKeys: served.map((api) => ({
      apiKey: API_KEYS[api],
      minVersion: versions[api]?.[0] ?? 0,
      maxVersion: latestVersion(config.features, api),
    })),
    supportedFeatures: FEATURE_RANGES.map(({ name, minSupportedVersion, maxSupportedVersion }) => ({
      name,
      minVersion: minSupportedVersion,
      maxVersion: maxSupportedVersion,
    })),
    finalizedFeaturesEpoch: loader.endOffset - 1,
    finalizedFeatures: mapEntries(loader.image.features).map(([name, level]) => ({
      name,
      minVersionLevel: level,
      maxVersionLevel: level,
    })),
  });
}
