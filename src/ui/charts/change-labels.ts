import type { Servers } from '../../engine/metadata/hosts.ts';
import type { ActionCommand, ActionView } from '../../projection/issued-commands.ts';
import type { PanelDictionary } from '../i18n/panel-strings-en.ts';
import { commandText } from '../i18n/command-text.ts';

/** Returns the short label with which the charts and the timeline mark a change to a run under load. */
export function changeLabel(servers: Servers, strings: PanelDictionary, { commands }: ActionView): string {
  const labels = new Set(commands.flatMap((command) => labelsOf(servers, strings, command)));
  const [first = ''] = labels;
  return labels.size > 1 ? `${first} (+${labels.size - 1})` : first;
}

function labelsOf(servers: Servers, strings: PanelDictionary, command: ActionCommand): string | readonly string[] {
  const { changes } = strings.loadCharts;
  switch (command.type) {
    case 'alterProducer': {
      const rate = command.workload?.recordsPerSecond;
      const labels = [...(rate === undefined ? [] : [changes.load(String(rate))]), ...configLabels(strings, command)];
      return labels.length > 0 ? labels : changes.changed(command.client);
    }
    case 'alterConsumer':
    case 'pauseConsumer':
    case 'resumeConsumer':
    case 'seek':
      return changes.changed(command.client);
    case 'addConsumer': {
      const replays =
        command.config.configs?.['auto.offset.reset'] === 'earliest' && command.config.group === command.name;
      return replays ? changes.replays(command.name) : changes.added(command.name);
    }
    case 'addProducer':
    case 'addProcessor':
    case 'addShareConsumer':
    case 'addApplication':
      return changes.added(command.name);
    case 'removeClient':
      return changes.removed(command.client);
    case 'addBroker':
      return changes.added(strings.stage.broker(command.brokerId));
    case 'createTopic':
      return changes.added(command.topic);
    case 'deleteTopic':
      return changes.removed(command.topic);
    case 'createPartitions':
      return changes.partitions(command.totalCount);
    case 'alterClientQuotas':
      return (command.producerByteRate ?? command.consumerByteRate ?? null) === null
        ? changes.quotaRemoved
        : changes.quota;
    case 'alterPartitionReassignments':
      return command.replicas === null ? changes.reassignmentCancelled : changes.reassignment;
    case 'electLeaders':
      return changes.election;
    case 'alterConfig': {
      const [only, ...others] = Object.entries(command.set ?? {});
      return only === undefined || others.length > 0 ? changes.configChanged : only.join(' ');
    }
    case 'slowLink':
      return changes.linkDelay;
    case 'healLink':
      return changes.linkRestored;
    case 'slowDisk':
      return changes.diskSpeed;
    default:
      return commandText(servers, strings, command);
  }
}

function configLabels(
  { loadCharts: { changes } }: PanelDictionary,
  { configs = {} }: Extract<ActionCommand, { readonly type: 'alterProducer' }>,
): readonly string[] {
  // Idempotence changes only because acks requires it.
  const chosen = Object.entries(configs).filter(([name]) => name !== 'enable.idempotence' || !('acks' in configs));
  return chosen.map(([name, value]) => {
    if (value === null) return changes.changed(name);
    if (name !== 'compression.type') return `${name} ${value}`;
    return value === 'none' ? changes.noCompression : value;
  });
}
