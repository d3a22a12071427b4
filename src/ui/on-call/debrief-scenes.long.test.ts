// @vitest-environment dom
import { expect, test } from 'vitest';
import { caseWith } from '../../app/on-call/case.test-support.ts';
import { required } from '../../engine/kernel/assert.ts';
import { BUILT_IN_LESSONS } from '../../lessons/course/course.ts';
import type { CauseId } from '../../lessons/on-call/alerts.ts';
import { IS_SWEEP } from '../../testing/sweep/seeds.ts';
import { openLink, textsOf } from '../lessons/live-page.test-support.tsx';
import { headlineProblems } from '../lessons/paragraph-subjects.test-support.ts';

/** What the stage shows of each cause when its alert fires: the cause first, and then an effect. */
const SHOWN: Readonly<Record<CauseId, readonly RegExp[]>> = {
  'broker-link': [/Link to broker \d is cut/, /out of sync/],
  'failed-disk': [/Its disk has failed/],
  'dead-broker': [/killed/i],
  throttle: [/leader\.replication\.throttled\.rate=10/, /2 of 3/],
  'producer-link': [/Link to broker \d is cut/, /Buffered/],
  'size-limit': [/message\.max\.bytes=1024/, /MESSAGE_TOO_LARGE/],
  'wrong-topic': [/Sends to topic (order|staging\.orders|Orders)(?!s)/, /given up/],
  traffic: [/6\.\d+ orders a second/, /\d\d lag/],
  'slow-release': [/\d{4} ms for each order/, /\d\d lag/],
  'poison-record': [/fails/, /failed \d+ times/],
  'poll-interval': [/max\.poll\.records=100/, /[1-9]\d* twice/],
  retries: [/Slow link to broker \d/, /Idempotence is off/, /\d stored twice/],
  'shared-group': [/analytics-1: group\.id=billing/, /Members.*analytics-1/],
  'silent-rejection': [/message\.max\.bytes=1024/, /acks=0(?!.*Rejected)/],
};

const CAUSE_IDS = IS_SWEEP ? (Object.keys(SHOWN) as CauseId[]) : (['retries'] as const);

test.each(CAUSE_IDS)('the debrief of %s draws its cause, under a headline about it or none', async (causeId) => {
  const { alert, seed } = caseWith(causeId);
  const { id } = required(
    BUILT_IN_LESSONS.find(({ onCall }) => onCall === alert),
    'a case',
  );
  const page = await openLink(`#/1/lesson/${id}?seed=${seed}`);
  await page.click('Name the cause', 'Give up');
  await page.untilText('.debrief-timeline [aria-current=true]', 'Alert');
  for (const text of SHOWN[causeId]) await page.untilText('[data-drawing]', text);
  const subjects = required(page.state.uiState.subjects, 'the subjects of the cause');
  expect(headlineProblems(page, subjects)).toEqual([]);
  expect(textsOf('[data-drawing]').join()).not.toMatch(/order #…|Processor/);
});
