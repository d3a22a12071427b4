import { useState } from 'react';
import type { PlaygroundState } from '../../app/store/playground-store.ts';
import type { QuotaKind } from '../../engine/metadata/client-quotas.ts';
import type { Command } from '../../engine/world/command.ts';
import type { View } from '../../projection/view.ts';
import { Progress } from '../commands/Progress.tsx';
import { useCommand } from '../commands/use-command.ts';
import { Field, Modal } from '../components/Modal.tsx';
import { usePage, usePanelStrings, usePlayground } from '../context/playground-context.tsx';
import type { PanelDictionary } from '../i18n/panel-strings-en.ts';

/** The client ids of the selected client or group, and the traffic that their quota limits. */
interface QuotaOwner {
  readonly kind: QuotaKind;
  readonly clientIds: readonly string[];
}

const MAX_BYTES_PER_SECOND = 1_000_000_000_000;
/** These slow a client on small machines down without stopping it. */
const SUGGESTED: Readonly<Record<QuotaKind, number>> = { produce: 10_000, fetch: 2000 };
const QUOTA_KEYS = { produce: 'producer_byte_rate', fetch: 'consumer_byte_rate' } as const;
const RATE_FIELDS = { produce: 'producerByteRate', fetch: 'consumerByteRate' } as const;

/** Sets or removes the quota of the selected client, or of each member of the selected group. */
export function QuotaDialog() {
  const { store } = usePage().playground;
  const strings = usePanelStrings().quota;
  const [{ kind, clientIds }] = useState(() => ownerOf(store.getState()));
  const brokers = usePlayground(({ view }) => view.brokers);
  const quotas = clientIds.map((clientId) => quotaOf(brokers, kind, clientId));
  const [text, setText] = useState(String(quotas.find((quota) => quota !== null) ?? SUGGESTED[kind]));
  const rate = parseRate(text);
  const { progress, give } = useCommand('byKafka');
  const isBusy = progress.step === 'waiting' || clientIds.length === 0;
  const alter = (bytesPerSecond: number | null): void => {
    const [first, ...next] = clientIds.map((clientId): Command => ({
      type: 'alterClientQuotas',
      clientId,
      [RATE_FIELDS[kind]]: bytesPerSecond,
    }));
    if (first !== undefined) give(first, next);
  };
  return (
    <Modal
      help="reference/quotas"
      title={strings.title(clientIds)}
      submit={strings.apply}
      disabled={isBusy || rate === null}
      onSubmit={() => alter(rate)}
      alternative={
        quotas.some((quota) => quota !== null) ? (
          <button type="button" className="btn" disabled={isBusy} onClick={() => alter(null)}>
            {strings.remove}
          </button>
        ) : undefined
      }
    >
      {clientIds.length > 1 ? <p className="note">{strings.eachOf(clientIds.join(', '))}</p> : null}
      <Field label={QUOTA_KEYS[kind]} hint={strings.hint}>
        <input
          autoFocus
          inputMode="numeric"
          autoComplete="off"
          value={text}
          aria-invalid={rate === null}
          onChange={(event) => setText(event.currentTarget.value)}
        />
      </Field>
      <p className={rate === null ? 'outlook bad' : 'note'} role="status">
        {rate === null ? strings.invalid : statusText(strings, quotas, quotaOf(brokers, kind, null))}
      </p>
      <Progress progress={progress} />
    </Modal>
  );
}

function ownerOf({ view, uiState: { selected } }: PlaygroundState): QuotaOwner {
  const members = view.consumers.filter(
    (row) => selected?.kind === 'group' && (row.group ?? row.share?.spec.group) === selected.group,
  );
  const hosts = selected?.kind === 'machine' ? [selected.host] : members.map(({ host }) => host);
  const clients = view.configs.clients.filter(({ name }) => hosts.includes(name));
  return {
    kind: view.producers.some(({ host }) => hosts.includes(host)) ? 'produce' : 'fetch',
    clientIds: [...new Set(clients.map(({ name, configs }) => configs['client.id'] || name))],
  };
}

function quotaOf(brokers: View['brokers'], kind: QuotaKind, clientId: string | null): number | null {
  const applied = brokers.find(({ process }) => process === 'running')?.quotas;
  return applied?.find((one) => one.kind === kind && one.clientId === clientId)?.bytesPerSecond ?? null;
}

/** Reads a positive integer, which may have thousands separators. */
function parseRate(text: string): number | null {
  if (!/^(\d+|\d{1,3}(,\d{3})+)$/.test(text.trim())) return null;
  const rate = Number(text.replaceAll(',', ''));
  return rate >= 1 && rate <= MAX_BYTES_PER_SECOND ? rate : null;
}

function statusText(
  strings: PanelDictionary['quota'],
  [first, ...others]: readonly (number | null)[],
  byDefault: number | null,
): string {
  if (first === undefined) return strings.noClient;
  if (others.some((quota) => quota !== first)) return strings.mixed;
  if (first !== null) return strings.current(first.toLocaleString('en'));
  return byDefault === null ? strings.none : strings.byDefault(byDefault.toLocaleString('en'));
}
