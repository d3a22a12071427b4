import type { World } from '../engine/world/world-state.ts';
import { describeGroup, type GroupReport } from '../projection/groups/describe-group.ts';
import { groupsOf } from '../projection/groups/project-groups.ts';
import { brokerOfProgram } from '../engine/machine/process-kinds.ts';

const REPORTS: readonly GroupReport[] = ['offsets', 'members', 'state'];

/**
 * Describes a group like `kafka-consumer-groups.sh --describe`, then with `--members --verbose`, then with `--state`.
 * An unknown group is reported only once.
 */
export function describeGroupOf(world: World, groupId: string): readonly string[] {
  const group = groupsOf(world).find((each) => each.groupId === groupId) ?? null;
  if (group === null) return [...describeGroup(groupId, null, 'offsets', ''), ''];
  const layoutOf = (report: GroupReport) =>
    world.scenario.cluster.mode === 'zookeeper' ? 'legacy' : report === 'members' ? 'verbose' : 'plain';
  return [
    ...REPORTS.flatMap((report) =>
      describeGroup(groupId, group, report, addressOf(world, group.coordinator), layoutOf(report)),
    ),
    '',
  ];
}

function addressOf(world: World, brokerId: number | null): string {
  for (const { environment } of world.runners) {
    const broker = brokerOfProgram(environment.spec.process);
    if (broker?.brokerId === brokerId) return `${broker.host}:${broker.port}`;
  }
  return 'null:-1';
}
