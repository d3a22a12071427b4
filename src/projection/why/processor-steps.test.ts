import { expect, test } from 'vitest';
import { applicationScenario } from '../../testing/application-run.ts';
import { sentencesOf, stepTypes } from '../../testing/why-helpers.ts';
import { createWhyRun } from '../../testing/why-run.ts';

test('Why? explains that a processor is fenced, rather than waiting for its group', () => {
  const config = {
    topic: 'orders',
    outputTopic: 'invoices',
    group: 'billing',
    producerConfigs: { 'transactional.id': 'billing' },
  };
  const topics = ['orders', 'invoices'].map((topic) => ({ topic, partitionCount: 1, replicationFactor: 1 }));
  const run = createWhyRun(applicationScenario({ topics, consumers: [], processors: [{ name: 'first', config }] }));
  run.playToEvent('ProcessorStepChanged', { step: 'processing' });
  run.issue({ type: 'addProcessor', name: 'second', config });
  run.playToEvent('GroupLeft', { client: 'first' });
  const answer = run.ask({ kind: 'machine', host: 'first' });
  expect(stepTypes(answer)).toEqual(['processorStep', 'ProducerFailed']);
  expect(sentencesOf(answer)[0]).toContain('It is fenced');
});
