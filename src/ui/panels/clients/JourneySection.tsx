import { useEffect, useRef } from 'react';
import type { JourneyStep, JourneyView, RecordWatch } from '../../../projection/clients/panel-view.ts';
import { setUiState } from '../../../app/store/playground-store.ts';
import { usePage, usePlayground, usePanelStrings } from '../../context/playground-context.tsx';
import { Icon } from '../../components/Icon.tsx';
import type { IconName } from '../../components/icons.ts';
import type { PanelDictionary } from '../../i18n/panel-strings-en.ts';
import { clockText } from '../../layout/timeline-layout.ts';
import { brokerIdOf, type Servers } from '../../../engine/metadata/hosts.ts';

const US_PER_MS = 1000;
const FINAL_STEPS: readonly JourneyStep['type'][] = ['read', 'passedOver', 'failed', 'lost'];
const ICONS: Readonly<Record<JourneyStep['type'], IconName>> = {
  handedOver: 'send',
  batched: 'layers',
  sent: 'next',
  appended: 'disk',
  committed: 'drop',
  acknowledged: 'check',
  missing: 'cross',
  restored: 'disk',
  lost: 'cross',
  failed: 'cross',
  read: 'eye',
  passedOver: 'cross',
  offsetCommitted: 'shield',
};

/** Shows the steps of one record's journey with their durations. */
export function JourneySection({ record }: { readonly record: RecordWatch }) {
  const { playground } = usePage();
  const strings = usePanelStrings();
  const journey = usePlayground((state) => state.clients?.journey ?? null);
  const { clients } = strings;
  const section = useRef<HTMLElement>(null);
  // In newer browsers scrollIntoView returns a promise, which React would treat as the cleanup function.
  useEffect(() => {
    section.current?.scrollIntoView({ block: 'nearest' });
  }, [record]);
  return (
    <section ref={section} className="sec journey" aria-live="polite">
      <h3>
        <Icon name="move" size={14} />
        {titleOf(strings, record, journey)}
        <button
          type="button"
          className="btn icon ghost small"
          aria-label={clients.stopFollowing}
          onClick={() => setUiState(playground.store, { clients: { record: null } })}
        >
          <Icon name="cross" size={12} />
        </button>
      </h3>
      {journey === null ? null : <Steps journey={journey} strings={strings} />}
    </section>
  );
}

function titleOf({ clients }: PanelDictionary, record: RecordWatch, journey: JourneyView | null): string {
  const value = record.kind === 'sent' ? `“${record.value}”` : clients.oneRecord;
  return journey?.key === null || journey === null
    ? value
    : journey.offset === null
      ? `${value} → ${journey.key}`
      : `${value} → ${journey.key} @ ${journey.offset}`;
}

function Steps({ journey, strings }: { readonly journey: JourneyView; readonly strings: PanelDictionary }) {
  const servers = usePlayground((state) => state.view.run.servers);
  const { steps, isForgotten, transaction } = journey;
  const { clients } = strings;
  const startUs = steps[0]?.atUs ?? 0;
  const totalUs = Math.max(1, (steps.at(-1)?.atUs ?? 0) - startUs);
  return (
    <>
      {isForgotten ? <p className="note">{clients.forgotten}</p> : null}
      <ol>
        {steps.map((step, i) => (
          <li key={`${step.type} ${i}`} className={step.type}>
            <span className="step-mark" aria-hidden>
              <Icon name={ICONS[step.type]} size={12} />
            </span>
            <span>{stepText(servers, strings, step)}</span>
            <span className="mono" title={clockText(step.atUs, 'millis')}>
              {i === 0 ? clockText(step.atUs, 'tenths') : sinceText(step.atUs - startUs)}
            </span>
            <i aria-hidden style={{ left: `${((step.atUs - startUs) / totalUs) * 100}%` }} />
          </li>
        ))}
      </ol>
      {transaction === null ? null : <p className="dim">{clients.inTransaction[transaction]}</p>}
      {steps.some(({ type }) => FINAL_STEPS.includes(type)) || isForgotten || transaction !== null ? null : (
        <p className="dim">{clients.next[steps.at(-1)?.type ?? 'handedOver']}</p>
      )}
    </>
  );
}

const MAX_SHOWN_AS_MS = 10_000;

function sinceText(us: number): string {
  const ms = Math.round(us / US_PER_MS);
  return ms < MAX_SHOWN_AS_MS ? `+${ms} ms` : `+${(ms / 1000).toFixed(1)} s`;
}

function stepText(servers: Servers, { clients, stage }: PanelDictionary, step: JourneyStep): string {
  const broker = (host: string): string => stage.broker(brokerIdOf(servers, host) ?? -1);
  switch (step.type) {
    case 'handedOver':
      return clients.steps.handedOver(step.client);
    case 'batched':
      return clients.steps.batched(step.recordCount);
    case 'sent':
      return step.attempt === 0
        ? clients.steps.sent(broker(step.broker), step.recordCount)
        : clients.steps.sentAgain(broker(step.broker));
    case 'appended':
      return step.role === 'leader'
        ? clients.steps.appended(broker(step.broker))
        : clients.steps.copied(broker(step.broker));
    case 'committed':
      return clients.steps.committed(step.highWatermark);
    case 'acknowledged':
      return clients.steps.acknowledged(step.client);
    case 'missing':
    case 'restored':
      return clients.steps[step.type](broker(step.broker));
    case 'lost':
      return clients.steps.lost;
    case 'failed':
      return clients.steps.failed(step.error);
    case 'read':
      return clients.steps.read(step.client);
    case 'passedOver':
      return clients.steps.passedOver(step.client);
    case 'offsetCommitted':
      return clients.steps.offsetCommitted(step.group, step.offset);
  }
}
