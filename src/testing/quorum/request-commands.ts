import { unwrapResponse, wrapRequest } from '../../engine/control-plane/kraft/broker-adapter/envelope.ts';
import { isForwarded } from '../../engine/control-plane/kraft/broker-adapter/forwarding.ts';
import {
  findPartitionState,
  registeredBrokers,
  registrationOf,
  topicNamed,
  type MetadataImage,
  type TopicPartitionState,
} from '../../engine/control-plane/kraft/image/metadata-image.ts';
import { required } from '../../engine/kernel/assert.ts';
import { latestVersion } from '../../engine/protocol/api-versions.ts';
import { KRAFT_FEATURES } from '../../engine/protocol/features.ts';
import { makeRequest } from '../../engine/protocol/frames.ts';
import type { ApiName, RequestBodies } from '../../engine/protocol/generated/apis.ts';
import { addRaftVoterRequest } from '../../engine/protocol/generated/add-raft-voter-request.ts';
import {
  alterPartitionRequest,
  alterPartitionRequestPartitionData,
  alterPartitionRequestTopicData,
} from '../../engine/protocol/generated/alter-partition-request.ts';
import { brokerHeartbeatRequest } from '../../engine/protocol/generated/broker-heartbeat-request.ts';
import { brokerRegistrationRequest } from '../../engine/protocol/generated/broker-registration-request.ts';
import { controllerRegistrationRequest } from '../../engine/protocol/generated/controller-registration-request.ts';
import { createTopicsRequest } from '../../engine/protocol/generated/create-topics-request.ts';
import { electLeadersRequest } from '../../engine/protocol/generated/elect-leaders-request.ts';
import { removeRaftVoterRequest } from '../../engine/protocol/generated/remove-raft-voter-request.ts';
import type { RequestFrame } from '../../engine/protocol/wire.ts';
import { passSeconds } from './node-commands.ts';
import { uuidOf, type Arguments, type Script, type ScriptCommands } from './script.ts';
import { messageLine } from './trace-lines.ts';
import { ALL_MESSAGES } from '../../engine/protocol/generated/all-messages.ts';

const TOPIC = 'orders';
/** A broker's session of nine seconds survives one such wait, but not two. */
const HEARTBEAT_SECONDS = 6;

/** The commands that send the requests of brokers and operators. The README describes them. */
export const REQUEST_COMMANDS: ScriptCommands = {
  write: (script, { options }) => send(script, 'ControllerRegistration', controllerRegistrationRequest(), options),
  'add-voter': (script, { ids: [voterId = 0] }) =>
    send(script, 'AddRaftVoter', addRaftVoterRequest({ clusterId: null, voterId, voterDirectoryId: uuidOf(voterId) })),
  'remove-voter': (script, { ids: [voterId = 0], options }) =>
    send(
      script,
      'RemoveRaftVoter',
      removeRaftVoterRequest({ clusterId: null, voterId, voterDirectoryId: uuidOf(voterId) }),
      options,
    ),
  register(script, { ids, options }) {
    for (const brokerId of ids) {
      const request = brokerRegistrationRequest({
        brokerId,
        clusterId: 'test',
        incarnationId: uuidOf(Number(options['incarnation'] ?? 1)),
        logDirs: [uuidOf(brokerId)],
        previousBrokerEpoch: options['clean'] === 'true' ? brokerEpochOf(script, brokerId) : -1,
      });
      send(script, 'BrokerRegistration', request, options);
    }
  },
  heartbeat(script, { ids, options }) {
    for (const id of ids) send(script, 'BrokerHeartbeat', heartbeatOf(script, id, options), options);
  },
  expire(script, { ids }) {
    for (let i = 0; i < 2; i++) {
      for (const { brokerId, fenced } of registeredBrokers(imageOf(script)))
        if (!fenced && !ids.includes(brokerId))
          script.quorum.request(
            leaderOf(script),
            frameOf('BrokerHeartbeat', heartbeatOf(script, brokerId, {})),
            () => undefined,
          );
      passSeconds(script.quorum, HEARTBEAT_SECONDS);
      script.quorum.stabilize();
    }
  },
  'create-topic'(script, { ids, options }) {
    const configs = Object.entries(options).map(([name, value]) => ({ name, value }));
    const assignments = [{ partitionIndex: 0, brokerIds: ids }];
    const topic = { name: TOPIC, numPartitions: -1, replicationFactor: -1, assignments, configs };
    send(script, 'CreateTopics', createTopicsRequest({ topics: [topic] }));
  },
  'alter-isr'(script, { ids, options }) {
    const { topic, state } = partitionOf(script);
    const brokerId = Number(options['from'] ?? state.leader);
    const partition = alterPartitionRequestPartitionData({
      leaderEpoch: Number(options['leaderEpoch'] ?? state.leaderEpoch),
      partitionEpoch: Number(options['partitionEpoch'] ?? state.partitionEpoch),
      newIsrWithEpochs: ids.map((id) => ({
        brokerId: id,
        brokerEpoch: brokerEpochOf(script, id) - (options['stale'] === String(id) ? 1 : 0),
      })),
    });
    const topics = [alterPartitionRequestTopicData({ topicId: topic.topicId, partitions: [partition] })];
    send(
      script,
      'AlterPartition',
      alterPartitionRequest({ brokerId, brokerEpoch: brokerEpochOf(script, brokerId), topics }),
    );
  },
  elect(script, { words: [type] }) {
    const topicPartitions = [{ topic: TOPIC, partitions: [0] }];
    send(script, 'ElectLeaders', electLeadersRequest({ electionType: type === 'unclean' ? 1 : 0, topicPartitions }));
  },
  request(script, { words: [name, fields = '{}'] }) {
    const api = name as ApiName;
    const defaults: object = ALL_MESSAGES[`${api}Request`].create();
    const text = fields.replaceAll('TOPIC_ID', () => partitionOf(script).topic.topicId);
    send(script, api, { ...defaults, ...(JSON.parse(text) as RequestBodies[ApiName]) });
  },
  partition(script) {
    const { leader, leaderEpoch, isr, elr, lastKnownElr } = partitionOf(script).state;
    script.output.push(
      `leader=${leader} leaderEpoch=${leaderEpoch} isr=[${isr.join()}] elr=[${elr.join()}] lastKnownElr=[${lastKnownElr.join()}]`,
    );
  },
};

function heartbeatOf(
  script: Script,
  brokerId: number,
  options: Arguments['options'],
): RequestBodies['BrokerHeartbeat'] {
  return brokerHeartbeatRequest({
    brokerId,
    brokerEpoch: Number(options['epoch'] ?? brokerEpochOf(script, brokerId)),
    currentMetadataOffset: Number(options['offset'] ?? script.quorum.stateOf(leaderOf(script)).raft.highWatermark - 1),
    wantFence: options['fence'] === 'true',
    wantShutDown: options['shutdown'] === 'true',
  });
}

/** Returns the leader with the highest epoch. */
function leaderOf({ quorum }: Script): number {
  const leaders = quorum
    .running()
    .map((id) => quorum.stateOf(id).raft)
    .filter(({ role }) => role.name === 'Leader');
  return required(leaders.sort((a, b) => b.epoch - a.epoch)[0], 'a leader').leaderId;
}

function imageOf(script: Script): MetadataImage {
  return script.quorum.stateOf(leaderOf(script)).loader.image;
}

function brokerEpochOf(script: Script, brokerId: number): number {
  return registrationOf(imageOf(script), brokerId)?.brokerEpoch ?? -1;
}

function partitionOf(script: Script): TopicPartitionState {
  return required(findPartitionState(topicNamed(imageOf(script), TOPIC), 0), 'the topic');
}

function frameOf<Api extends ApiName>(api: Api, body: RequestBodies[Api]): RequestFrame {
  const version = latestVersion(KRAFT_FEATURES, api);
  return makeRequest({ api, version, correlationId: 0, clientId: 'test', body }) as RequestFrame;
}

/** Sends a request as a broker would, and prints its response whenever that arrives. */
function send<Api extends ApiName>(
  script: Script,
  api: Api,
  body: RequestBodies[Api],
  options: Arguments['options'] = {},
): void {
  const to = Number(options['to'] ?? leaderOf(script));
  const frame = frameOf(api, body);
  script.quorum.request(to, isForwarded(frame) ? frameOf('Envelope', wrapRequest(frame)) : frame, (response) => {
    const inner =
      response.api === 'Envelope' && response.body.errorCode === 0 ? unwrapResponse(frame, response.body) : response;
    if (script.shown.length > 0) script.output.push(`${to} sends ${messageLine(inner)}`);
  });
  script.quorum.stabilize();
}
