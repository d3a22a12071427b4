import { expect, test } from 'vitest';
import { acceptedVersions } from './advertised-apis.ts';
import { FEATURES, KRAFT_FEATURES } from './features.ts';
import { API_KEYS, type ApiName } from './generated/apis.ts';

const INTRODUCTION = `# Served APIs

A broker accepts these versions from real clients. [Fidelity](fidelity.md) lists where its responses differ from Kafka's.
The gateway also serves SaslHandshake 0 to 1 and SaslAuthenticate 0 to 2.
This page is generated from \`src/engine/protocol/advertised-apis.ts\`.

| Key | API | KRaft mode | ZooKeeper mode |
| --: | --- | --- | --- |`;

test('docs/reference/apis.md lists the served APIs (npm run update rewrites it)', async () => {
  const rows = (Object.keys(API_KEYS) as ApiName[])
    .sort((a, b) => API_KEYS[a] - API_KEYS[b])
    .flatMap((api) => {
      const ranges = [KRAFT_FEATURES, FEATURES].map((features) => acceptedVersions(api, features));
      const cells = ranges.map((range) => (range === null ? 'None' : [...new Set(range)].join(' to ')));
      return ranges.every((range) => range === null) ? [] : `| ${[API_KEYS[api], api, ...cells].join(' | ')} |`;
    });
  await expect(`${[INTRODUCTION, ...rows].join('\n')}\n`).toMatchFileSnapshot('../../../docs/reference/apis.md');
});
