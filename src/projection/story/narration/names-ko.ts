/** A headline has room for this many names. */
const MAX_NAMES = 2;

export function machines(names: readonly string[]): string {
  return names.length > MAX_NAMES ? `머신 ${names.length}대` : names.join(', ');
}

export function partitions(keys: readonly string[]): string {
  return keys.length > MAX_NAMES ? `파티션 ${keys.length}개` : keys.join(', ');
}

export function clients(hosts: readonly string[]): string {
  return hosts.length > MAX_NAMES ? `클라이언트 ${hosts.length}개` : hosts.join(', ');
}
