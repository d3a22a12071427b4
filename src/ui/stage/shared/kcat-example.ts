import type { ServedStatus } from '../../../runtime/api/session.ts';

/** Returns a command that writes to a served cluster. The page knows no credentials or files, so it has placeholders. */
export function kcatExample({
  bootstrapServers,
  securityProtocol,
}: Pick<ServedStatus, 'bootstrapServers' | 'securityProtocol'>): string {
  const settings = [
    ...(securityProtocol === 'PLAINTEXT' ? [] : [`security.protocol=${securityProtocol}`]),
    ...(securityProtocol.endsWith('SSL') ? ['ssl.ca.location=YOUR_CA_FILE'] : []),
    ...(securityProtocol.startsWith('SASL')
      ? ['sasl.mechanism=PLAIN', 'sasl.username=YOUR_USER', 'sasl.password=YOUR_PASSWORD']
      : []),
  ];
  return [`echo hello | kcat -P -t orders -b ${bootstrapServers.join(',')}`, ...settings].join(' -X ');
}
