import { resolveFeatures } from '../../engine/protocol/features.ts';
import { uuidOf, type ScriptCommands } from './script.ts';
import { CONTROLLER_PORT, type TestQuorum } from './test-quorum.ts';
import { statusLine } from './trace-lines.ts';

/** The Raft timeouts are so long that a script can wait for a backoff or a broker's session without reaching them. */
const CONFIGS = {
  'controller.quorum.fetch.timeout.ms': '600000',
  'controller.quorum.election.timeout.ms': '200000',
  'controller.quorum.request.timeout.ms': '100000000',
  'controller.quorum.append.linger.ms': '0',
  'metadata.max.idle.interval.ms': '0',
};
const FETCH_WAIT_MS = 100_000;

function forEachNode(act: (quorum: TestQuorum, id: number) => unknown): ScriptCommands[string] {
  return ({ quorum }, { ids }) => ids.forEach((id) => act(quorum, id));
}

export function passSeconds(quorum: TestQuorum, seconds: number): void {
  for (const id of quorum.running()) quorum.advance(id, quorum.nowUs(id) + seconds * 1_000_000);
}

/** The commands for processes, clocks, disks and the network. The README describes them. */
export const NODE_COMMANDS: ScriptCommands = {
  controllers({ quorum }, { ids, options: { voters, elr, ...configs } }) {
    for (const nodeId of ids)
      quorum.add({
        nodeId,
        brokerId: null,
        rack: null,
        host: String(nodeId),
        port: 9092,
        clusterId: 'test',
        directoryIds: [uuidOf(nodeId)],
        controllers: ids.map((id) => ({ nodeId: id, host: String(id), port: CONTROLLER_PORT })),
        voters: (voters?.split(',').map(Number) ?? ids).map((id) => ({ id, directoryId: uuidOf(id) })),
        dynamicQuorum: voters !== undefined,
        raftFetchWaitMs: FETCH_WAIT_MS,
        configs: { ...CONFIGS, ...configs },
        features: resolveFeatures({ eligibleLeaderReplicas: elr !== 'false' }, 'kraft'),
      });
    for (const id of ids) quorum.start(id);
    quorum.stabilize();
    passSeconds(quorum, 1);
  },
  show(script, { words }) {
    script.shown = words;
  },
  status: ({ quorum, output }) => output.push(...quorum.running().map((id) => statusLine(quorum.stateOf(id).raft))),
  wait: ({ quorum }, { ids: [seconds = 0] }) => passSeconds(quorum, seconds),
  timeout: forEachNode((quorum, id) => quorum.advance(id, quorum.stateOf(id).raft.deadlineUs)),
  start: forEachNode((quorum, id) => quorum.start(id)),
  kill: forEachNode((quorum, id) => quorum.kill(id)),
  stop: forEachNode((quorum, id) => quorum.step(id, { type: 'signal', signal: 'SIGTERM' })),
  isolate: forEachNode((quorum, id) => {
    quorum.isolated.add(id);
    quorum.disconnect(id);
  }),
  reconnect: forEachNode((quorum, id) => quorum.isolated.delete(id)),
  'stall-disk': forEachNode((quorum, id) => quorum.stalledDisks.add(id)),
  'resume-disk': forEachNode((quorum, id) => quorum.stalledDisks.delete(id)),
};
