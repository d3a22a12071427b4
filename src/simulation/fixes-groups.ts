import type { View } from '../projection/view.ts';
import type { ProcessingViolation } from '../scenario/claims/processor-output.ts';
import { INSTANCE_NAME, type ConfigChange } from './fixes-apply.ts';

/** Returns the sets of changes that address a violation. None makes a plain consumer process exactly once. */
export function groupRemedies(
  { guarantee, outcome, group, output }: ProcessingViolation,
  view: View,
): readonly (readonly ConfigChange[])[] {
  const members = view.consumers.filter((row) => row.group === group);
  const processors = members.flatMap(({ processor }) => processor ?? []);
  if (guarantee === 'processed-exactly-once' && processors.length < members.length) return [];
  const change = (
    name: Extract<ConfigChange, { scope: 'group' }>['name'],
    from: string | undefined,
    to: string,
  ): readonly ConfigChange[] => (from === undefined ? [] : [{ scope: 'group', group, name, from, to }]);
  const weakAcks = processors
    .map(({ spec }) => spec.producerConfigs?.['acks'])
    .find((acks) => acks === '0' || acks === '1');
  const acks = change('acks', weakAcks, 'all');
  if (outcome === 'repeated')
    return processors.every(({ isTransactional }) => isTransactional)
      ? []
      : [[...change('transactional.id', 'null', INSTANCE_NAME), ...acks]];
  const early = members.map(({ application }) => application.commit).find((commit) => commit === 'beforeProcessing');
  const latest = view.configs.clients
    .filter(({ name }) => members.some(({ host }) => host === name))
    .map(({ configs }) => configs['auto.offset.reset'] ?? 'latest')
    .find((reset) => reset === 'latest');
  const remedies =
    output === null
      ? [change('commit', early, 'afterProcessing'), change('auto.offset.reset', latest, 'earliest')]
      : [acks];
  return remedies.filter((remedy) => remedy.length > 0);
}
