import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Scenario } from '../../engine/world/scenario.ts';
import { firstLook } from '../../scenario/built-in/first-look.ts';
import { killTheLeader } from '../../scenario/built-in/kill-the-leader.ts';
import { rebalance } from '../../scenario/built-in/rebalance.ts';
import { ENSEMBLE, FLOW_GROUPS, type FlowView } from '../../projection/flow/flow-view.ts';
import { FlowProjector } from '../../projection/flow/project-flow.ts';
import { FlowRecording } from '../../projection/flow/recording.ts';
import { playReplayableRun } from '../../testing/replayable-run.ts';
import { markStyle, summaryText } from '../flow/flow-text.ts';
import { en } from '../i18n/en.ts';
import { layoutFlow, type FlowLayout } from './flow-layout.ts';
import { flowScale, flowTicks, secondsText } from './flow-scale.ts';
import type { Point } from './geometry.ts';
import { boxesIntersect, uprightBox, type RotatedBox } from './rotated-box.ts';
import { roughMeasure } from './text-measure.ts';
import { servers } from '../../testing/servers.ts';

const SECOND_US = 1_000_000;

function views(scenario: Scenario, fromS: number, atS: readonly number[]): readonly FlowView[] {
  const untilS = Math.max(...atS);
  const recording = new FlowRecording(
    playReplayableRun(scenario, { keptMs: fromS * 1000, untilMs: untilS * 1000 }),
    fromS * SECOND_US,
  );
  recording.extend(untilS * SECOND_US);
  const watch = {
    hidden: [],
    groups: FLOW_GROUPS,
    separatesServers: false,
    untilUs: null,
    screenUs: 2 * SECOND_US,
    screens: 3,
    unfolded: [],
  };
  return atS.flatMap((s) =>
    [null, 'orders-0'].map((focus) => new FlowProjector(recording, focus).project({ ...watch, focus }, s * SECOND_US)),
  );
}

function laidOut(view: FlowView, width: number): FlowLayout {
  const columns = new Set([...view.messages.flatMap(({ from, to }) => [from, to]), ENSEMBLE]);
  return layoutFlow({
    view,
    width,
    columns: [...columns].sort(),
    pixelsPerUs: 0.0003,
    measure: roughMeasure,
    textOf: ({ summary }) => summaryText(en, summary),
    markText: (mark) => markStyle(servers, en, 'en', mark)?.text ?? null,
    named: new Set(),
  });
}

/** Samples the points of a box densely enough that no text fits between them. */
function pointsOf({ middle, halfWidth, halfHeight, along }: RotatedBox): readonly Point[] {
  const points: Point[] = [];
  for (let u = -1; u <= 1; u += 0.1) {
    for (let v = -1; v <= 1; v += 0.25)
      points.push({
        x: middle.x + along.x * halfWidth * u - along.y * halfHeight * v,
        y: middle.y + along.y * halfWidth * u + along.x * halfHeight * v,
      });
  }
  return points;
}

function holds({ middle, halfWidth, halfHeight, along }: RotatedBox, { x, y }: Point): boolean {
  const [dx, dy] = [x - middle.x, y - middle.y];
  return Math.abs(dx * along.x + dy * along.y) < halfWidth && Math.abs(dy * along.x - dx * along.y) < halfHeight;
}

describe('message flow layout', () => {
  const runs = [
    { name: 'at rest', of: views(firstLook, 20, [26, 31]) },
    { name: 'a killed leader', of: views(killTheLeader, 24, [27, 34, 40]) },
    { name: 'a rebalance', of: views(rebalance, 20, [30, 40]) },
  ];

  test('on a phone, keeps ordinary labels off the wait bars', () => {
    const covering = runs
      .flatMap(({ of }) => of.map((view) => laidOut(view, 390)))
      .flatMap(({ lines, waits }) => {
        const bars = waits.flatMap(({ x, top, bottom }) =>
          bottom === null ? [] : [uprightBox(x + 3, top + 2, 1, bottom - top - 4)],
        );
        return lines.filter(({ label, message }) => {
          if (label === null || message.weight >= 8) return false;
          const letters = { ...label.box, halfWidth: label.box.halfWidth - 3, halfHeight: label.box.halfHeight - 2 };
          return bars.some((bar) => boxesIntersect(letters, bar));
        });
      });
    expect(covering.map(({ label }) => label?.text)).toEqual([]);
  });

  test.each(runs)('$name: no label overlaps another label, an event or a collapsed interval', ({ of }) => {
    for (const view of of) {
      for (const width of [390, 1080]) {
        const { lines, marks, scale } = laidOut(view, width);
        const boxes = [
          ...lines.flatMap(({ label }) => (label === null ? [] : [label.box])),
          ...marks.flatMap(({ pill }) => (pill === null ? [] : [uprightBox(pill.x, pill.y, pill.width, pill.height)])),
          ...scale.ranges.flatMap(({ range, top, bottom }) =>
            range.folded === null ? [] : [uprightBox(0, top, width, bottom - top)],
          ),
        ];
        if (width > 1000) expect(lines.filter(({ label }) => label !== null).length).toBeGreaterThan(5);
        boxes.forEach((box, i) => {
          const points = pointsOf(box);
          const near = boxes
            .slice(i + 1)
            .filter((other) => Math.abs(other.middle.y - box.middle.y) < box.halfWidth + other.halfWidth + 30);
          expect(near.filter((other) => points.some((point) => holds(other, point)))).toEqual([]);
        });
      }
    }
  });

  test('keeps labels off the current time line', () => {
    for (const view of runs.flatMap(({ of }) => of)) {
      const { lines, scale } = laidOut(view, 390);
      const present = uprightBox(0, scale.yOf(view.ranges.at(-1)?.toUs ?? 0) + 3, 390, 1);
      expect(
        lines
          .filter(({ label }) => label !== null && boxesIntersect(label.box, present))
          .map(({ label }) => label?.text),
      ).toEqual([]);
    }
  });

  test('labels a request with its epoch, or only its name on a short line', () => {
    const textsAt = (width: number) =>
      (runs[1]?.of ?? []).flatMap((view) => laidOut(view, width).lines.map(({ label }) => label?.text));
    expect(textsAt(1080)).toContain('LeaderAndIsr, epoch 1');
    expect(textsAt(390)).toContain('LeaderAndIsr');
  });

  test('maps time to height monotonically and reversibly', () => {
    for (const { of } of runs) {
      for (const { ranges } of of) {
        const scale = flowScale(ranges, 0.0003);
        const [from, to] = [ranges[0]?.fromUs ?? 0, ranges.at(-1)?.toUs ?? 0];
        let before = -Infinity;
        for (let atUs = from; atUs < to + SECOND_US; atUs += 50_000) {
          const y = scale.yOf(atUs);
          expect(y).toBeGreaterThan(before);
          expect(scale.timeAt(y)).toBeCloseTo(atUs, 0);
          before = y;
        }
        const ticks = flowTicks(scale, to);
        ticks.slice(1).forEach((tick, i) => expect(tick.y - (ticks[i]?.y ?? 0)).toBeGreaterThan(14));
      }
    }
  });

  test('formats times with only the digits needed', () => {
    expect([
      secondsText(24_100_000, 100_000),
      secondsText(84_100_000, 100_000),
      secondsText(60_000_000, SECOND_US),
      secondsText(24_310_500, 500),
    ]).toEqual(['24.1', '1:24.1', '1:00', '24.3105']);
  });
});

test('two rotated boxes intersect if they share a point', async () => {
  const box = fc
    .record({
      x: fc.integer({ min: 0, max: 120 }),
      y: fc.integer({ min: 0, max: 120 }),
      w: fc.integer({ min: 4, max: 50 }),
      h: fc.integer({ min: 4, max: 12 }),
      turn: fc.integer({ min: -80, max: 80 }),
    })
    .map(({ x, y, w, h, turn }): RotatedBox => ({
      middle: { x, y },
      halfWidth: w,
      halfHeight: h,
      along: { x: Math.cos((turn * Math.PI) / 180), y: Math.sin((turn * Math.PI) / 180) },
    }));
  await fc.assert(
    fc.property(box, box, (a, b) => {
      expect(boxesIntersect(a, b) || !pointsOf(a).some((point) => holds(b, point))).toBe(true);
    }),
  );
});
