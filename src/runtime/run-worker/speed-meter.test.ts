import { expect, test } from 'vitest';
import { SpeedMeter } from './speed-meter.ts';

test('a speed that wavers does not change the report', () => {
  const meter = new SpeedMeter();
  let [wallMs, nowUs] = [0, 0];
  meter.take({ wallMs, nowUs }, 1);
  const reports = [0.85, 0.78, 0.85, 0.72, 0.9, 0.4, 0.46, 1].map((speed) => {
    meter.take({ wallMs: (wallMs += 3000), nowUs: (nowUs += speed * 3_000_000) }, 1);
    return meter.reachedSpeed;
  });
  expect(reports).toEqual([null, 0.8, 0.8, 0.8, 0.8, 0.4, 0.4, null]);
});
