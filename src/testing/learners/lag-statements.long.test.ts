// @vitest-environment dom
import { expect, test } from 'vitest';
import { en } from '../../ui/i18n/en.ts';
import { playVisit } from './learner.ts';
import type { Visit } from './visits.ts';

test.for(['replicas', 'cluster'] as const)(
  'the ISR countdown in %s is true, and one that is a second late fails',
  async (level, { onTestFinished }) => {
    const visit: Visit = {
      cluster: 'default',
      mode: 'kraft',
      ...(level === 'cluster' ? { stage: level } : {}),
      steps: [
        { action: 'Network link b1 – b2 cutOrRestore', waitMs: 3000 },
        { action: 'Broker 3 slow', waitMs: 2000 },
        { action: 'Time previous', waitMs: 6000 },
      ],
    };
    expect(await playVisit(visit)).toBeNull();
    const { isrCountdown } = en.stage.simple;
    const { long } = isrCountdown;
    onTestFinished(() => void (isrCountdown.long = long));
    isrCountdown.long = (seconds) => long(seconds + 1);
    expect((await playVisit(visit))?.property).toContain('leaves ISR');
  },
);
