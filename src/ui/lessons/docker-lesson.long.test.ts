// @vitest-environment dom
import { expect, test } from 'vitest';
import { required } from '../../engine/kernel/assert.ts';
import { lessonOf } from '../../lessons/course/course.ts';
import { inMode } from '../../lessons/modes.ts';
import { openLesson, textsOf } from './live-page.test-support.tsx';

const STATUSES = '.network-client .network-status';

test('in the Docker lesson, localhost only moves the problem, and a second listener solves it', async () => {
  const page = await openLesson(inMode(required(lessonOf('kafka-in-docker'), 'the lesson'), 'kraft'));
  const apply = async (choices: Record<string, string>): Promise<void> => {
    for (const [label, value] of Object.entries(choices)) await page.fill(label, value);
    await page.click('Apply and restart');
  };
  await page.untilText(STATUSES, 'Cannot send|Connected');
  expect(textsOf('.network-scene').join()).toContain('java.net.UnknownHostException: kafka');
  expect(textsOf('.network-client .lesson-marks')).toEqual(['1']);
  await page.startTask();
  await apply({ 'advertised.listeners: PLAINTEXT host': 'localhost' });
  await page.untilText(STATUSES, 'Connected|Cannot read');
  await page.click('Why?');
  await page.untilText('.why-panel', 'Each container has its own localhost.');
  await page.click('Add a listener');
  await apply({ 'advertised.listeners: HOST host': '0.0.0.0' });
  await page.untilText('.network-broker', 'nonroutable meta-address');
  await apply({
    'advertised.listeners: PLAINTEXT host': 'kafka',
    'advertised.listeners: HOST host': 'localhost',
    'Published port: kafka': '29092:29092',
    'Producer: bootstrap.servers': 'localhost:29092',
  });
  await page.untilText('.lesson-verdict', /^Not quite.*That repairs the producer/);
  expect(textsOf(STATUSES)).toEqual(['Connected', 'Connected']);
});
