import { required } from '../engine/kernel/assert.ts';
import type { TraceRecord } from '../engine/machine/contract.ts';
import type { ClusterMode } from '../engine/world/scenario.ts';
import { nowMs, type ScheduleHost } from './fault-schedule.ts';
import { hostsWith } from './faults.ts';
import { RegressionScript } from './regression-script.test-support.ts';
import { swarmScenario, swarmSettingsOf } from './swarm-scenario.ts';
import type { SwarmSettings } from './swarm-settings.ts';
import { playAndHeal, randomFaults, type SwarmReport } from './swarm.ts';

const SETTLE_MS = 15_000;

/**
 * Gives a quorum of three two histories. Two servers commit in a new epoch. One of them then loses its disk and elects the
 * third, which can start the same epoch again. Last, the server with the first history returns. Random faults and admin
 * operations change the metadata in each of these stages.
 */
export function playForkedMetadata(seed: number, mode: ClusterMode): SwarmReport {
  const settings: SwarmSettings = {
    ...swarmSettingsOf(seed, mode),
    timing: 'classroom',
    isSurvivable: false,
    quorumSize: 3,
    isCombined: false,
    hasDynamicQuorum: false,
    faults: ['operator', 'operator', 'kill', 'pause'],
    faultCount: 3,
    moments: [],
  };
  const trace: TraceRecord[] = [];
  const fork = (host: ScheduleHost): void => {
    const run = new RegressionScript(host.player, trace);
    const changeMetadata = (stage: number): void => {
      host.advance(nowMs(host.player.world) + SETTLE_MS);
      randomFaults(4 * seed + stage, settings)(host);
    };
    const stale = required(trace.findLast(isElection), 'an election').host;
    const others = hostsWith(host.player.world, 'controller', 'zookeeper').filter((one) => one !== stale);
    const [survivor = '', emptied = ''] = others;
    run.each('killProcess', stale);
    changeMetadata(0);
    run.each('killProcess', survivor);
    run.issue({ type: 'replaceDisk', machine: emptied });
    run.next('DiskReplaced');
    run.each('start', stale, emptied);
    changeMetadata(1);
    run.each('start', survivor);
    changeMetadata(2);
    run.each('powerOff', stale);
    changeMetadata(3);
  };
  return playAndHeal(swarmScenario(seed, settings), fork, { onTrace: (record) => trace.push(record) });
}

function isElection({ event }: TraceRecord): boolean {
  return event.type === 'ZooKeeperLeaderEstablished' || (event.type === 'RaftRoleChanged' && event.role === 'Leader');
}
