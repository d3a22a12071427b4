// @vitest-environment dom
import { expect, test } from 'vitest';
import { fieldOf, openLink, textsOf } from '../lessons/live-page.test-support.tsx';

const VISIBLE_STATUS = '.course-results [role=status]:not(.sr-only)';

test('the search shows that it does not know a pasted error, until the learner types a topic', async () => {
  const page = await openLink();
  await page.click('Course');
  const field = await page.until(() => fieldOf('Search the course'));
  field.focus();

  await page.fill(field, 'ConfigException: Invalid value -5 for configuration linger.ms');
  await page.untilText(VISIBLE_STATUS, 'Highwater does not know this error.');
  expect(textsOf('.course-result b')).toEqual(['linger.ms']);

  await page.fill(field, 'batching');
  await page.untilText('.course-result b', 'Why is my producer slow?');
  expect(textsOf(VISIBLE_STATUS)).toEqual([]);
});
