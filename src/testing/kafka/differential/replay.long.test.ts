import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { compare, uncoveredVersions } from './compare.ts';
import { isKnown, KNOWN_DIFFERENCES } from './known-differences.ts';
import { readTranscripts } from './transcript.ts';

const FIDELITY = '../../../../docs/reference/fidelity.md';

test.each(['4.4', '3.9'] as const)(
  'every advertised version responds as in the transcripts of Kafka %s, but for the known differences',
  (release) => {
    const comparisons = readTranscripts(release).map((transcript) => compare(release, transcript));
    const unknown = comparisons.flatMap(({ differences }, i) =>
      differences
        .filter((difference) => !isKnown(difference))
        .map(({ index, text }) => `transcript ${i}, request ${index}: ${text}`),
    );
    expect(unknown).toEqual([]);
    expect(
      uncoveredVersions(
        release,
        comparisons.flatMap(({ compared }) => compared),
      ),
    ).toEqual([]);
  },
);

test('a response with another error code is a difference', () => {
  const request = { id: 0, api: 'Heartbeat', version: 0, body: { groupId: 'g' } } as const;
  expect(compare('4.4', [{ request, responses: { 0: { errorCode: 'NONE' } } }]).differences).toMatchObject([
    { index: 0, text: '4.4 Heartbeat.errorCode: Kafka "NONE", Highwater "UNKNOWN_MEMBER_ID" (v0)' },
  ]);
});

test('docs/reference/fidelity.md has the known differences (npm run update rewrites it)', async () => {
  const list = KNOWN_DIFFERENCES.map(({ description }) => `- ${description}\n`).join('');
  const [before, after] = readFileSync(new URL(FIDELITY, import.meta.url), 'utf8').split(
    /^### On purpose\n[^]*?(?=^## )/m,
  );
  await expect(`${before}### On purpose\n\n${list}\n${after}`).toMatchFileSnapshot(FIDELITY);
});
