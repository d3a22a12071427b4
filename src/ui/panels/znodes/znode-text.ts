import type { PanelDictionary } from '../../i18n/panel-strings-en.ts';
import { brokerIdOf, type Servers } from '../../../engine/metadata/hosts.ts';

/** Formats a zxid as ZooKeeper does, such as `0x10000004d`. */
export function zxidText(zxid: number): string {
  return `0x${zxid.toString(16)}`;
}

export function clientName(servers: Servers, strings: PanelDictionary, client: string | null): string {
  const brokerId = client === null ? null : brokerIdOf(servers, client);
  return client === null ? strings.znodes.unknownClient : brokerId === null ? client : strings.stage.broker(brokerId);
}
