import type { World } from '../engine/world/world-state.ts';
import { describeGroup, type GroupReport } from '../projection/groups/describe-group.ts';
import { groupsOf } from '../projection/groups/project-groups.ts';

const REPORTS: readonly GroupReport[] = ['offsets', 'members', 'state'];

/**
 * Describes a group like `kafka-consumer-groups.sh --describe`, then with `--members --verbose`, then with `--state`.
 * An unknown group is reported only once.
 */
export function describeGroupOf(world: World, groupId: string): readonly string[] {
  const group = groupsOf(world).find((each) => each.groupId === groupId) ?? null;
  if (group === null) return [...describeGroup(groupId, null, 'offsets', ''), ''];
  return [
    ...REPORTS.flatMap((report) => describeGroup(groupId, group, report, addressOf(world, group.coordinator))),
    '',
  ];
}

function addressOf(world: World, brokerId: number | null): string {
  for (const { environment } of world.runners) {
    const { process } = environment.spec;
    if (process.kind === 'kafka' && process.config.brokerId === brokerId)
      return `${process.config.host}:${process.config.port}`;
  }
  return 'null:-1';
}
