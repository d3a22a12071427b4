import { clusterImage } from '../../../engine/world/cluster-image.ts';
import type { BranchHistory } from '../../../runtime/history/branch-history.ts';
import { check } from '../properties.ts';
import { numbersIn } from '../statements.ts';
import { electionEventOf, loadOf, writesIn } from './controller-work-properties.ts';
import { all, textOf } from './drawn.ts';
import type { EnsembleOracle } from './ensemble-oracle.ts';
import { RaftOracle } from './raft-oracle.ts';

/** A failover that has ended, with the numbers on its card after the count of partitions. */
interface Failover {
  readonly electedUs: number;
  readonly numbers: readonly number[];
}

/** Compares the cards of the comparison with the failovers in the trace. The first and the latest must be among them. */
export function checkFailovers(comparison: Element, control: RaftOracle | EnsembleOracle, line: BranchHistory): void {
  const failovers = control instanceof RaftOracle ? raftFailovers(control) : ensembleFailovers(control);
  const expected = failovers.map(({ electedUs, numbers }) =>
    [clusterImage(line.replay(electedUs, electedUs)).partitions.length, ...numbers].join(),
  );
  const drawn = all(comparison, '.failover').map((card) =>
    numbersIn(textOf(card).replaceAll(',', '').replace('no leader', '0 leaders')).join(),
  );
  const detail = `${drawn.join(' and ')}, but ${expected.join(' and ')}`;
  check(
    drawn.every((card) => expected.includes(card)),
    'a compared failover is a real one',
    detail,
  );
  check(
    drawn[0] === expected[0] && drawn.at(-1) === expected.at(-1),
    'the first and the latest failover are compared',
    detail,
  );
}

function milliseconds(us: number): number {
  return Math.round(us / 1000);
}

function raftFailovers(raft: RaftOracle): readonly Failover[] {
  const appends = raft.events('MetadataBatchAppended');
  return raft
    .events('ControllerActivated')
    .slice(1)
    .map(({ nodeId, atUs }) => {
      const won = raft.roleChanges.findLast(
        (one) => one.nodeId === nodeId && one.role === 'Leader' && one.atUs <= atUs,
      );
      const electedUs = won?.atUs ?? NaN;
      const hadCount = appends.find((one) => one.nodeId === nodeId && one.atUs >= electedUs)?.baseOffset ?? NaN;
      const totalMs = milliseconds(atUs - electedUs);
      return { electedUs, numbers: [nodeId, totalMs, hadCount, 0, totalMs] };
    });
}

function ensembleFailovers(ensemble: EnsembleOracle): readonly Failover[] {
  return ensemble
    .events('ControllerElected')
    .slice(1)
    .flatMap((elected) => {
      const { brokerId, host, atUs } = elected;
      const [event, load] = [electionEventOf(ensemble, elected), loadOf(ensemble, elected)];
      if (event === undefined || event.untilUs >= ensemble.nowUs) return [];
      const endings = (['ControllerResigned', 'ProcessKilled', 'PoweredOff', 'ProcessExited'] as const).flatMap(
        (type) => ensemble.events(type).filter((one) => one.host === host),
      );
      if (endings.some((one) => one.atUs === event.untilUs)) return [];
      // An election can also end with writing that a partition has no leader.
      const elections = writesIn(ensemble, event).filter((one) => one.type === 'LeaderElected');
      const leaderCount = elections.filter(({ leader }) => leader >= 0).length;
      const endUs = Math.max(load.endUs, ...elections.map((one) => one.atUs));
      const [totalMs, loadMs] = [milliseconds(endUs - atUs), milliseconds(load.endUs - atUs)];
      const numbers = [brokerId, totalMs, load.doneCount, loadMs, leaderCount, totalMs - loadMs];
      return { electedUs: atUs, numbers };
    });
}
