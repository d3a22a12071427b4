import type { World } from '../engine/world/world-state.ts';

/** The commands that a view reflects. */
export interface IssuedCommandsView {
  /** The id of the latest command, or -1. */
  readonly lastId: number;
  /** The latest request for more partitions, whether or not Kafka has answered it. */
  readonly growth: { readonly commandId: number; readonly topic: string; readonly totalCount: number } | null;
  /** The requests to create a topic, whether or not Kafka has answered them. */
  readonly creations: readonly { readonly commandId: number; readonly topic: string }[];
}

/** A served cluster has a command for each request of a real client. */
const MAX_SEARCHED = 1000;

export function issuedCommandsOf({ commands, nowUs }: World): IssuedCommandsView {
  const end = commands.findLastIndex(({ atUs }) => atUs <= nowUs) + 1;
  const recent = commands.slice(Math.max(0, end - MAX_SEARCHED), end);
  const growths = recent.flatMap(({ id, command }) =>
    command.type === 'createPartitions' ? { commandId: id, topic: command.topic, totalCount: command.totalCount } : [],
  );
  const creations = recent.flatMap(({ id, command }) =>
    command.type === 'createTopic' ? { commandId: id, topic: command.topic } : [],
  );
  return { lastId: recent.at(-1)?.id ?? -1, growth: growths.at(-1) ?? null, creations };
}
