import { CONDITIONS, type Condition } from '../../lessons/script/goal-conditions.ts';
import { slotNamesIn, type SlotName } from '../../lessons/script/slots.ts';
import { configRows, choicesOf, type ConfigRow } from '../../projection/configs/config-rows.ts';
import type { View } from '../../projection/view.ts';

export function hostsOf({ brokers, quorum, producers, consumers }: View): readonly string[] {
  return [...new Set([...brokers, ...quorum.servers, ...producers, ...consumers].map(({ host }) => host))];
}

/** Returns what the cluster offers for a blank of a condition, or null if the value is typed. */
export function optionsOf(view: View, condition: Condition, slot: SlotName): readonly (string | number)[] | null {
  const isOwn = (name: string): boolean => !name.startsWith('__');
  switch (slot) {
    case 'partition':
      return view.partitions.map(({ key }) => key).filter(isOwn);
    case 'topic':
      return view.topics.map(({ topic }) => topic).filter(isOwn);
    case 'broker':
      return view.brokers.map(({ brokerId }) => brokerId);
    case 'machine':
      return hostsOf(view);
    case 'peer':
      return hostsOf(view).filter((host) => host !== condition.machine);
    case 'group':
      return [...new Set(view.consumers.flatMap(({ group }) => group ?? []))];
    case 'client':
      return view.configs.clients.map(({ name }) => name);
    case 'config':
      return settingsOf(view, condition).map(({ name }) => name);
    case 'value':
      return (
        settingsOf(view, condition)
          .filter(({ name }) => name === condition.config)
          .map(choicesOf)[0] ?? null
      );
    case 'count':
      return null;
  }
}

function settingsOf(view: View, { kind, topic, client }: Condition): readonly ConfigRow[] {
  const rows = configRows(
    view,
    kind === 'topicSetting' ? { kind: 'topic', topic: String(topic) } : { kind: 'client', name: String(client) },
  );
  return rows.filter(({ obeyed, changeable }) => obeyed && changeable);
}

/** Fills the blanks that are empty or no longer fit. Returns null if the cluster has nothing for one, such as a group. */
export function completed(view: View, given: Condition): Condition | null {
  let condition = given;
  for (const slot of slotNamesIn(CONDITIONS[given.kind])) {
    const options = optionsOf(view, condition, slot);
    const usual = { config: given.kind === 'topicSetting' ? 'min.insync.replicas' : 'acks', count: 2, value: '1' }[
      slot as string
    ];
    const value = [condition[slot], usual, options?.[0]].find(
      (one) => one !== undefined && (options?.includes(one) ?? true),
    );
    if (value === undefined) return null;
    condition = { ...condition, [slot]: value };
  }
  return condition;
}
