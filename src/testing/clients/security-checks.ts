import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { MECHANISMS, type Mechanism } from '../../serve/security/sasl-users.ts';
import { generateCertificate } from '../certificate.ts';
import { run } from './client.ts';
import type { Check } from './feature-checks.ts';
import { startServer } from './highwater-process.ts';
import type { Installed } from './install.ts';
import { javaTools } from './java-tools.ts';

interface Login {
  readonly bootstrap: string;
  readonly cert: string;
  readonly mechanism: Mechanism;
  readonly password: string;
}

/** Returns the checks of TLS with each SASL mechanism. `folder` takes the certificate and the clients' configs. */
export function securityChecks({ kcat, classPath }: Installed, folder: string): Check[] {
  function configFile(mechanism: Mechanism, ...lines: string[]): string {
    const path = join(folder, 'client.properties');
    writeFileSync(path, ['security.protocol=SASL_SSL', `sasl.mechanism=${mechanism}`, ...lines, ''].join('\n'));
    return path;
  }

  function listWithKcat({ bootstrap, cert, mechanism, password }: Login): Promise<string> {
    const config = configFile(mechanism, `ssl.ca.location=${cert}`, 'sasl.username=alice', `sasl.password=${password}`);
    return run([kcat, '-F', config, '-b', bootstrap, '-L']);
  }

  function listWithJava({ bootstrap, cert, mechanism, password }: Login): Promise<string> {
    const module = `org.apache.kafka.common.security.${mechanism === 'PLAIN' ? 'plain.Plain' : 'scram.Scram'}LoginModule`;
    const config = configFile(
      mechanism,
      'ssl.truststore.type=PEM',
      `ssl.truststore.location=${cert}`,
      `sasl.jaas.config=${module} required username="alice" password="${password}";`,
    );
    return javaTools(classPath, bootstrap).runTool('TopicCommand', '--list', '--command-config', config);
  }

  async function check(listTopics: (login: Login) => Promise<string>): Promise<void> {
    const { cert, key } = generateCertificate(join(folder, 'broker'));
    const server = await startServer(
      '--topic',
      'orders',
      '--tls-cert',
      cert,
      '--tls-key',
      key,
      '--sasl-user',
      'alice:open:sesame',
    );
    try {
      for (const mechanism of MECHANISMS) {
        const login = { bootstrap: server.bootstrap, cert, mechanism };
        assert.match(await listTopics({ ...login, password: 'open:sesame' }), /orders/);
        await assert.rejects(
          listTopics({ ...login, password: 'wrong' }),
          /Invalid username or password|due to invalid credentials/,
        );
      }
    } finally {
      await server.stop();
    }
  }

  return [
    ['kcat: needs the right password for PLAIN and SCRAM over TLS', () => check(listWithKcat)],
    ['java: needs the right password for PLAIN and SCRAM over TLS', () => check(listWithJava)],
  ];
}
