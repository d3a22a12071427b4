import { type ToolOptions, UsageError } from '../commands/tool-options.ts';
import type { ExitStatus } from '../output.ts';
import { withoutAddress, propertiesOf } from './clients.ts';
import { printRecords } from './console-consumer.ts';
import type { Process } from './process.ts';
import type { ShareConsumerSpec } from '../../engine/client/share-consumer/share-consumer-state.ts';

const NAME = 'console-share-consumer';
/** The time in which a new share group gets its partitions, even in slow motion. */
const JOIN_US = 40_000_000;

/** Implements kafka-console-share-consumer.sh (ConsoleShareConsumer) with a share consumer of its own. */
export function consoleShareConsumer(options: ToolOptions, process: Process): Promise<ExitStatus> {
  const [acknowledge = 'accept', another] = (['release', 'reject'] as const).filter((name) => options.has(name));
  if (another !== undefined) throw new UsageError('At most one of --reject and --release may be specified.');
  const topic = options.one('topic');
  if (topic === null) throw new UsageError('--topic is a required argument');
  const { 'group.id': configured, ...configs } = withoutAddress(
    propertiesOf(options, process, {
      files: ['consumer-config', 'command-config'],
      inline: ['consumer-property', 'command-property'],
    }),
  );
  const group = options.one('group') ?? configured ?? NAME;
  if (configured !== undefined && group !== configured)
    throw new UsageError(
      `The group ids provided in different places (directly using '--group', via '--consumer-property', or via '--consumer-config') do not match. Detected group ids: '${group}', '${configured}'`,
    );
  const maxRecords = options.number('max-messages') ?? -1;
  const config: ShareConsumerSpec = {
    topic,
    group,
    configs,
    console: { acknowledge, ...(maxRecords < 0 ? {} : { maxRecords }) },
  };
  const joinedUs = process.host.nowUs() + JOIN_US;
  return printRecords(
    options,
    process,
    { type: 'addShareConsumer', name: NAME, config },
    (_, recordCount) => recordCount > 0 || process.host.nowUs() >= joinedUs,
  );
}
