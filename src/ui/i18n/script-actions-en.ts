import type { Command } from '../../engine/world/command.ts';

type Change = Exclude<Command, { type: `${'list' | 'describe'}${string}` }>;
type Sentences = {
  readonly [One in Change as One['type']]: (command: One, nameOf: (host: string) => string) => string;
};

const position = (to: number | 'earliest' | 'latest'): string =>
  typeof to === 'number' ? String(to) : { earliest: 'the start of the log', latest: 'the end of the log' }[to];

const sentences: Sentences = {
  siteReload: () => 'Every machine loses power and starts again',
  stopProcess: ({ machine }, nameOf) => `${nameOf(machine)} is shut down gracefully`,
  killProcess: ({ machine }, nameOf) => `${nameOf(machine)} is killed`,
  pauseProcess: ({ machine }, nameOf) => `${nameOf(machine)} is paused`,
  resumeProcess: ({ machine }, nameOf) => `${nameOf(machine)} is resumed`,
  powerOff: ({ machine }, nameOf) => `${nameOf(machine)} loses power`,
  start: ({ machine }, nameOf) => `${nameOf(machine)} is started`,
  fillDisk: ({ machine }, nameOf) => `The disk of ${nameOf(machine)} fills up`,
  freeDisk: ({ machine }, nameOf) => `The disk of ${nameOf(machine)} has space again`,
  failDisk: ({ machine }, nameOf) => `A disk of ${nameOf(machine)} fails`,
  healDisk: ({ machine }, nameOf) => `A disk of ${nameOf(machine)} is repaired`,
  replaceDisk: ({ machine }, nameOf) => `${nameOf(machine)} gets an empty disk`,
  corruptPage: ({ path, machine }, nameOf) => `The file ${path} on ${nameOf(machine)} is corrupted`,
  slowDisk: ({ factor, machine }, nameOf) =>
    factor === 1
      ? `The disk of ${nameOf(machine)} returns to its normal speed`
      : `The disk of ${nameOf(machine)} becomes ${factor} times slower`,
  cutLink: ({ oneWay, from, to }, nameOf) =>
    oneWay === true
      ? `The network link from ${nameOf(from)} to ${nameOf(to)} is cut in that direction`
      : `The network link between ${nameOf(from)} and ${nameOf(to)} is cut`,
  healLink: ({ oneWay, from, to }, nameOf) =>
    oneWay === true
      ? `The network link from ${nameOf(from)} to ${nameOf(to)} is restored in that direction`
      : `The network link between ${nameOf(from)} and ${nameOf(to)} is restored`,
  slowLink: ({ from, to, latencyMs }, nameOf) =>
    `The network delay between ${nameOf(from)} and ${nameOf(to)} is set to ${latencyMs} ms`,
  addBroker: ({ brokerId }) => `Broker ${brokerId} is added`,
  addProducer: ({ name, config }) => `${name} is added as a producer for ${config.topic}`,
  addConsumer: ({ config, name }) =>
    config.group === undefined
      ? `${name} is added to read ${config.topic}`
      : `${name} is added to group ${config.group}`,
  addProcessor: ({ name, config }) => `${name} is added to read ${config.topic} and write to ${config.outputTopic}`,
  addShareConsumer: ({ name, config }) => `${name} is added to share group ${config.group}`,
  addApplication: ({ name }) => `The application ${name} is added`,
  removeClient: ({ client }) => `${client} is removed`,
  configureNetwork: () => 'The network settings are changed',
  createTopic: ({ topic }) => `Topic ${topic} is created`,
  createPartitions: ({ topic, totalCount }) => `The partition count of ${topic} is raised to ${totalCount}`,
  resetOffsets: ({ group, topic, partition, to }) =>
    `The offset of group ${group} in ${topic}-${partition} is reset to ${position(to)}`,
  deleteGroup: ({ group }) => `Group ${group} is deleted`,
  alterShareGroupOffsets: ({ group, topic }) => `The start offsets of share group ${group} in ${topic} are reset`,
  deleteShareGroupOffsets: ({ group, topic }) => `The offsets of share group ${group} in ${topic} are deleted`,
  fetchRecords: ({ broker, topic, partition, offset }) =>
    `${topic}-${partition} is fetched from offset ${offset} on broker ${broker}`,
  deleteRecords: ({ beforeOffset, topic, partition }) =>
    beforeOffset === -1
      ? `All committed records of ${topic}-${partition} are deleted`
      : `The records of ${topic}-${partition} before offset ${beforeOffset} are deleted`,
  deleteTopic: ({ topic }) => `Topic ${topic} is deleted`,
  alterPartitionReassignments: ({ replicas, topic, partition }) =>
    replicas === null
      ? `The reassignment of ${topic}-${partition} is cancelled`
      : `${topic}-${partition} is reassigned to the replicas [${replicas.join(', ')}]`,
  updateFeatures: () => 'A change of feature levels is requested',
  unregisterBroker: ({ brokerId }) => `Broker ${brokerId} is unregistered`,
  addRaftVoter: ({ controllerId }) => `Controller ${controllerId} is added to the voters`,
  removeRaftVoter: ({ controllerId }) => `Controller ${controllerId} is removed from the voters`,
  electLeaders: ({ electionType, topic, partition }) =>
    electionType === 'PREFERRED'
      ? `A preferred leader election is requested for ${topic}-${partition}`
      : `An unclean leader election is requested for ${topic}-${partition}`,
  alterProducer: ({ client }) => `The settings of ${client} are changed`,
  alterConsumer: ({ client }) => `The settings of ${client} are changed`,
  beginTransaction: ({ client }) => `${client} begins a transaction`,
  commitTransaction: ({ client }) => `${client} asks to commit its transaction`,
  abortTransaction: ({ client }) => `${client} aborts its transaction`,
  sendOffsetsToTransaction: ({ client, group }) => `${client} adds the offsets of group ${group} to its transaction`,
  produce: ({ value, topic, partition }) =>
    `${value === null ? 'A tombstone' : `“${value}”`} is sent to ${topic}${partition === null ? '' : `-${partition}`}`,
  pauseConsumer: ({ client }) => `${client} pauses reading`,
  resumeConsumer: ({ client }) => `${client} resumes reading`,
  seek: ({ client, topic, partition, to }) =>
    `${client} moves its position in ${topic}-${partition} to ${position(to)}`,
  crashAtLine: ({ line, client }) =>
    line === null ? `The planned crash of ${client} is cancelled` : `${client} will crash at line ${line}`,
  addExternalClient: ({ name }) => `The real client ${name} is added`,
  externalConnect: ({ client, brokerId }) => `${client} connects to broker ${brokerId}`,
  externalSend: ({ client }) => `${client} sends a request`,
  stepClock: () => 'The clocks of all machines are adjusted',
  externalClose: ({ client }) => `${client} closes a connection`,
  zone: ({ rack, action }) =>
    `Zone ${rack} ${{ powerOff: 'loses power', start: 'is powered on', isolate: 'is isolated', reconnect: 'is reconnected' }[action]}`,
  injectFault: ({ api, action }) =>
    `The next ${api} ${action.endsWith('Response') ? 'response' : 'request'} will ${action === 'error' ? 'fail' : action.startsWith('drop') ? 'be dropped' : 'be delayed'}`,
  alterClientQuotas: ({ clientId = null }) =>
    clientId === null ? 'The default quota is changed' : `The quota of client id ${clientId} is changed`,
  alterConfig: ({ topic, group, broker }) =>
    `The settings of ${topic ?? group ?? (broker === 'default' ? 'all brokers' : `broker ${broker}`)} are changed`,
};

/** English sentences that narrate the commands of a script or a solution. */
export const scriptActionsEn = {
  sentences,
  query: 'The cluster is queried, and nothing changes',
  links: {
    cutLink: (name: string, count: number) => `${count} network links of ${name} are cut`,
    healLink: (name: string, count: number) => `${count} network links of ${name} are restored`,
  },
  toDefault: (config: string) => `${config} returns to its default`,
  appended: (config: string, items: string) => `${config} gains ${items}`,
  subtracted: (config: string, items: string) => `${config} loses ${items}`,
  commits: {
    auto: 'commits automatically',
    beforeProcessing: 'commits before processing',
    afterProcessing: 'commits after processing',
    never: 'never commits',
  },
  /** The optional fields that follow a sentence in brackets. */
  details: {
    key: 'key',
    dir: 'log directory',
    rack: 'zone',
    freeBytes: 'free bytes',
    jitterMs: 'jitter in ms',
    lossPercent: 'packet loss in %',
    bytesPerSecond: 'bytes per second',
    clientId: 'client',
    count: 'times',
    delayMs: 'delay in ms',
    error: 'error',
    partitionCount: 'partitions',
    replicationFactor: 'replication factor',
    recordsPerSecond: 'records per second',
    recordCount: 'records',
    keyCount: 'keys',
    valueBytes: 'bytes per value',
    processingMs: 'ms per record',
    failEvery: 'records per failure',
  },
};
