import { expect, test } from 'vitest';
import { kcatExample } from './kcat-example.ts';

const TRUST = ' -X ssl.ca.location=YOUR_CA_FILE';
const LOGIN = ' -X sasl.mechanism=PLAIN -X sasl.username=YOUR_USER -X sasl.password=YOUR_PASSWORD';

test.each([
  ['PLAINTEXT', ''],
  ['SSL', ` -X security.protocol=SSL${TRUST}`],
  ['SASL_PLAINTEXT', ` -X security.protocol=SASL_PLAINTEXT${LOGIN}`],
  ['SASL_SSL', ` -X security.protocol=SASL_SSL${TRUST}${LOGIN}`],
] as const)('the suggested command has the settings that %s needs', (securityProtocol, settings) => {
  expect(kcatExample({ bootstrapServers: ['a:1', 'b:2'], securityProtocol })).toBe(
    `echo hello | kcat -P -t orders -b a:1,b:2${settings}`,
  );
});
