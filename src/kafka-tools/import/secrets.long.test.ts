import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { importTexts } from './import.test-support.ts';

const NAMES = [
  'ssl.key.password',
  'sasl.jaas.config',
  'listener.name.a.plain.sasl.jaas.config',
  'ssl.keystore.key',
  'basic.auth.user.info',
  'confluent.license',
  'acme.pin',
];
const variable = (name: string): string => `KAFKA_${name.toUpperCase().replaceAll('.', '_')}`;

/** The places in which an input can hold a secret. */
const FORMS: readonly ((name: string, secret: string) => string)[] = [
  (name, secret) => `node.id=1\n${name}=${secret}`,
  (name, secret) => `acks=1\n${name}=a.PlainLoginModule required \\\n  password="${secret}";`,
  (name, secret) => `group.id=g\\\n${name}=a.PlainLoginModule required password="${secret}";`,
  (name, secret) =>
    `services:\n  k:\n    image: apache/kafka\n    environment:\n      ${variable(name)}: \${A:-${secret}}`,
  (name, secret) =>
    `services:\n  p:\n    command: kafka-console-producer --topic a --producer-property ${name}=${secret}`,
  (name, secret) => `kind: Kafka\nspec:\n  kafka:\n    config:\n      ${name}: ${secret}`,
  (name, secret) => `kind: KafkaTopic\nmetadata: { name: a }\nspec:\n  config:\n    ${name}: ${secret}`,
  (name, secret) => `kind: Secret\nstringData:\n  ${name}: |\n    ${secret}`,
  (name, secret) => `spring:\n  kafka:\n    properties:\n      ${name}: ${secret}`,
  (name, secret) => `Dynamic configs for broker 1 are:\n  ${name}=${secret} sensitive=false synonyms={}`,
  (_, secret) => `KafkaServer {\n  a.PlainLoginModule required\n  user_admin="${secret}";\n};`,
  (_, secret) => `acks=1\n-----BEGIN PRIVATE KEY-----\n${secret}\n${secret}==\n-----END PRIVATE KEY-----`,
  (_, secret) => `curl -u admin:${secret} localhost`,
];

test('no secret reaches the scenario or its notes, from files or from one paste', async () => {
  const parts = fc.array(fc.tuple(fc.constantFrom(...FORMS), fc.constantFrom(...NAMES)), {
    minLength: 1,
    maxLength: 5,
  });
  const secrets = fc.oneof(fc.stringMatching(/^zq[A-Za-z0-9+/]{8,20}$/), fc.stringMatching(/^zq[a-z]{8}$/));
  await fc.assert(
    fc.property(parts, secrets, fc.boolean(), (forms, secret, isPasted) => {
      const texts = [
        'Topic: a Partition: 0 Leader: 1 Replicas: 1 Isr: 1',
        ...forms.map(([form, name]) => form(name, secret)),
      ];
      const result = importTexts(isPasted ? texts.join('\n\n') : Object.fromEntries(texts.entries()));
      expect(JSON.stringify(result).toLowerCase()).not.toContain('zq');
    }),
    { numRuns: 300 },
  );
});
