import { shareMemberOf } from '../lanes/share-readers.ts';
import type { ConsumerView } from '../machines-view.ts';
import { failuresAt, shareStateAt } from '../share-groups-view.ts';
import { eventStep, factStep, type ExplanationContext } from './explanation-context.ts';
import { downtimeCause } from './unreachability.ts';
import type { Explanation, WhyFact, WhyQuestion, WhyStep } from './why-view.ts';

/** Explains a record's state in a share group by its deliveries. Returns null if the state is unknown. */
export function explainShareRecord(
  context: ExplanationContext,
  { groupId, key, offset }: Extract<WhyQuestion, { kind: 'processing' }>,
): Explanation | null {
  const partition = context.view.shareGroups
    .find((one) => one.groupId === groupId)
    ?.partitions.find((one) => one.key === key);
  const record = partition === undefined ? null : shareStateAt(partition, offset);
  if (partition === undefined || record === null) return null;
  const { state, client, lock } = record;
  const failures = failuresAt(partition, offset).toReversed();
  const [last = null] = failures;
  const isAtLimit = state === 'archived' && last?.event.state === 'archived' && last.event.cause !== 'reject';
  const faultOf = (host: string, atUs: number): readonly WhyStep[] => {
    const fault = downtimeCause(context.notableEvents, host, atUs);
    return fault === null ? [] : [eventStep(fault)];
  };
  const fact: WhyFact = {
    type: 'shareState',
    state: isAtLimit ? 'atLimit' : lock?.untilUs === null ? 'storing' : state,
    client,
  };
  return {
    subject: { type: 'shareRecord', groupId, key, offset, state },
    steps: [
      { fact, event: last?.event.state === state ? last.id : null, host: lock?.host ?? null, key, message: null },
      ...(lock === undefined ? [] : faultOf(lock.host, context.world.nowUs)),
      ...failures.flatMap((failure) => [
        eventStep(failure),
        ...(['lockExpired', 'sessionClosed'].includes(failure.event.cause)
          ? faultOf(failure.event.clientId, failure.id.atUs)
          : []),
      ]),
    ],
  };
}

/** Explains what a running share consumer works on or waits for. Returns null for other consumers. */
export function explainShareConsumer(context: ExplanationContext, consumer: ConsumerView): Explanation | null {
  const { host, share, application } = consumer;
  const group = context.view.shareGroups.find(({ groupId }) => groupId === share?.spec.group);
  if (share === undefined || group === undefined) return null;
  const { status } = shareMemberOf(consumer, group);
  const on =
    status === 'reading'
      ? 'records'
      : status === 'rebalancing'
        ? 'assignment'
        : status === 'stopping'
          ? 'closing'
          : 'joining';
  const fact: WhyFact =
    share.current !== null
      ? {
          type: 'shareWork',
          key: share.current.key,
          offset: share.current.offset,
          processingMs: application.processingMs,
        }
      : status === 'paused'
        ? { type: 'paused', client: host }
        : { type: 'shareWait', groupId: group.groupId, on };
  return { subject: { type: 'shareConsumer', host }, steps: [factStep(context, fact, { host, key: null, by: null })] };
}
