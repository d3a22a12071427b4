import type { LocalizedText } from '../../engine/kernel/language.ts';
import type { CauseId } from './alerts.ts';
import { PLACES, type Cause, type CauseAt, type ScheduledChange } from './cause.ts';
import { LAG_CAUSES } from './lag-causes.ts';
import { ORDER_CAUSES } from './order-causes.ts';
import { REPLICATION_CAUSES } from './replication-causes.ts';
import { causeIdOf, choose, type CaseKey } from './seeds.ts';
import { SEND_CAUSES } from './send-causes.ts';
import { CONTROLLERS } from './shop.ts';

export const CAUSES: Readonly<Record<CauseId, CauseAt>> = {
  ...REPLICATION_CAUSES,
  ...SEND_CAUSES,
  ...LAG_CAUSES,
  ...ORDER_CAUSES,
};

/** A harmless event near the time of the cause. */
export interface Distraction {
  readonly text: LocalizedText;
  readonly changes: readonly ScheduledChange[];
}

export function distractionsWith(controller: string): readonly Distraction[] {
  return [
    {
      text: { en: `The controller ${controller} was restarted.`, ko: `${controller} 컨트롤러가 재시작되었습니다.` },
      changes: [
        { command: { type: 'stopProcess', machine: controller } },
        { afterMs: 8000, command: { type: 'start', machine: controller } },
      ],
    },
    {
      text: {
        en: 'The retention of orders was shortened to three days.',
        ko: 'orders의 보존 기간이 3일로 줄었습니다.',
      },
      changes: [{ command: { type: 'alterConfig', topic: 'orders', set: { 'retention.ms': '259200000' } } }],
    },
    {
      text: { en: 'checkout was deployed with another linger.ms.', ko: 'checkout이 linger.ms를 바꿔 배포되었습니다.' },
      changes: [{ client: 'checkout', release: { configs: { 'linger.ms': '10' } } }],
    },
    {
      text: {
        en: 'analytics was deployed with another max.poll.records.',
        ko: 'analytics가 max.poll.records를 바꿔 배포되었습니다.',
      },
      changes: [{ client: 'analytics', release: { configs: { 'max.poll.records': '1000' } } }],
    },
  ];
}

/** What the seed has chosen for a case. */
export interface CasePlan extends CaseKey {
  readonly causeId: CauseId;
  readonly cause: Cause;
  readonly causeMs: number;
  readonly distraction: Distraction;
  readonly distractionMs: number;
}

export function planCase(key: CaseKey): CasePlan {
  const causeId = causeIdOf(key);
  const cause = CAUSES[causeId](choose(key, 'place', PLACES));
  const causeMs = choose(key, 'time', [55_000, 60_000, 65_000]);
  // Deploying the client that has the fault would not be harmless.
  const distractions = distractionsWith(choose(key, 'controller', CONTROLLERS)).filter(
    ({ changes }) => !changes.some((one) => 'client' in one && cause.diagnosis.place.includes(one.client)),
  );
  const distraction = choose(key, 'distraction', distractions);
  // Nor would closing a producer whose sends are stuck.
  const comesFirst = distraction.changes.some((one) => 'client' in one && one.client === 'checkout');
  const distractionMs = causeMs + choose(key, 'distraction time', comesFirst ? [-4000] : [-14_000, -9000, 13_000]);
  return { ...key, causeId, cause, causeMs, distraction, distractionMs };
}
